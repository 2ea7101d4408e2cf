import { InputError, type Place } from '@synod/tla';
import { libraryText } from '#library';
import { getOrCompute } from '../formula/formula.js';
import { parseModule } from '../parse/parse-module.js';
import { type Module, placeOf } from '../parse/syntax.js';

/** The source of a module, optionally with the file name to use in locations. */
export type ModuleText =
  | string
  | {
      readonly text: string;
      readonly file: string;
      /** Whether TLC overrides it in Java. If so, the built-in module of that name is used instead. */
      readonly hasJava?: boolean;
    };

type SourceFile = Exclude<ModuleText, string>;

/** Returns the source of a module by name, or undefined if there is none. */
export type ReadModule = (name: string) => Promise<ModuleText | undefined>;

/** Modules by name. */
export type Modules = ReadonlyMap<string, Module>;

/**
 * Loads a module and, transitively, the modules that it names in EXTENDS and INSTANCE. Standard and community modules
 * that `read` does not find come from the built-in library.
 *
 * @param root the name of the root module
 * @param read returns the source of a module, or undefined. Locations use the file name `<name>.tla` unless it returns
 * another.
 * @param readStandard the same for the standard modules: Naturals, Integers, Reals, FiniteSets, Sequences, Bags and TLC
 * @param parse replaces `parseModule` for the sources that these two return, for example to cache modules, which are
 * plain data
 * @throws InputError `tla-unknown-module`, `tla-module-name`, `tla-cycle`, and the errors of `parseModule`
 */
export async function loadModules(
  root: string,
  read: ReadModule,
  readStandard: ReadModule = () => Promise.resolve(undefined),
  parse: (text: string, file: string) => Promise<Module> = parseModule,
): Promise<Modules> {
  const modules = new Map<string, Module>();
  let rootText: SourceFile | undefined;
  const find = async (name: string): Promise<Module | undefined> => {
    if (name.startsWith(libraryPrefix)) return libraryModule(name.slice(libraryPrefix.length));
    const isStandard = standardModules.has(name);
    const source = await (isStandard ? readStandard : read)(name);
    const found = typeof source === 'string' ? { text: source, file: `${name}.tla` } : source;
    if (name === root) rootText = found;
    if (found !== undefined && found.hasJava !== true) return parseCached(found, name, parse);
    const builtIn = await libraryModule(name);
    if (builtIn !== undefined || isStandard) return builtIn;
    const text = found ?? (rootText && findInFile(rootText, name));
    return text === undefined ? undefined : parseCached(text, name, parse);
  };
  const loading = new Set<string>();
  const load = async (name: string, place: Place): Promise<void> => {
    if (loading.has(name)) {
      throw new InputError('tla-cycle', `module ${name} needs itself: ${[...loading].join(', ')}`, place);
    }
    if (modules.has(name)) return;
    const module = await find(name);
    if (module === undefined) {
      if (standardModules.has(name)) return;
      if (name === '_Possible')
        throw new InputError('tla-unsupported', "TLC's module _Possible is not supported", place);
      const where = `: it is not built in, and no ${name}.tla lies beside the specification or in a --library`;
      const message = `there is no module ${name}${place.line === undefined ? '' : where}`;
      throw new InputError('tla-unknown-module', message, place);
    }
    loading.add(name);
    for (const needed of module.needs) await load(needed.name, placeOf(needed.span));
    modules.set(name, module);
    loading.delete(name);
  };
  await load(root, {});
  return modules;
}

/**
 * Finds a later module in the same file, which is TLC's last resort. The text before it is blanked to preserve
 * locations.
 */
function findInFile({ text, file }: SourceFile, name: string): SourceFile | undefined {
  const start = new RegExp(`^-{4,}[ \\t]*MODULE[ \\t]+${name}[ \\t]*-{4,}`, 'm').exec(text)?.index;
  if (start === undefined) return undefined;
  return { text: text.slice(0, start).replace(/[^\r\n]/g, ' ') + text.slice(start), file };
}

const parseCache = new Map<string, Promise<Module>>();

/** Parses a module, cached by file and text so that the models of one specification share their modules. */
async function parseCached(
  { text, file }: SourceFile,
  name: string,
  parse: typeof parseModule,
): Promise<Module> {
  // Bound the size of the cache.
  if (parseCache.size === 100) parseCache.clear();
  const module = await getOrCompute(parseCache, `${file}\n${text}`, () => parse(text, file));
  if (module.name === name) return module;
  const message = `the file holds module ${module.name}, not ${name}`;
  throw new InputError('tla-module-name', message, { file, line: 1 });
}

/** Marks a module name as referring to `library/`, even if the user has a module of that name. */
const libraryPrefix = 'synod!';

const library = new Map<string, Promise<Module | undefined>>();

/** A module of `library/`, or undefined if there is none of that name. */
function libraryModule(name: string): Promise<Module | undefined> {
  return getOrCompute(library, name, () => loadLibraryModule(`${name}.tla`));
}

async function loadLibraryModule(file: string): Promise<Module | undefined> {
  const text = await libraryText(file);
  return text === undefined ? undefined : isolate(await parseModule(text, file));
}

function libraryName(name: string): string {
  return standardModules.has(name) && name !== 'Bags' ? name : `${libraryPrefix}${name}`;
}

/** Makes a library module depend only on other library modules, and never on a user module of the same name. */
function isolate(module: Module): Module {
  return {
    ...module,
    isBuiltIn: true,
    extends: module.extends.map((item) => ({ ...item, name: libraryName(item.name) })),
    needs: module.needs.map((item) => ({ ...item, name: libraryName(item.name) })),
    units: module.units.map((unit) =>
      unit.type === 'instance' ? { ...unit, module: libraryName(unit.module) } : unit,
    ),
  };
}

/**
 * The operators of the standard and community modules that are implemented natively, as TLC implements them in Java,
 * with their arities. Their TLA+ definitions are never evaluated, even in the user's copy of the module. All other
 * operators are defined in `library/`.
 */
const nativeOperators: Readonly<Record<string, string>> = {
  Naturals: '+/2 -/2 */2 ^/2 </2 >/2 <=/2 >=/2 %/2 \\div/2 ../2 Nat/0',
  Integers: 'Int/0 -./1',
  Reals: 'Real/0 //2 Infinity/0',
  FiniteSets: 'IsFiniteSet/1 Cardinality/1',
  Sequences: 'Seq/1 Len/1 \\o/2 Append/2 Head/1 Tail/1 SubSeq/3 SelectSeq/2',
  TLC:
    ':>/2 @@/2 Assert/2 Print/2 PrintT/1 Permutations/1 SortSeq/2 ToString/1 TLCEval/1 Any/0' +
    ' JavaTime/0 TLCGet/1 TLCSet/2 RandomElement/1',
  Bags: 'IsABag/1',
  Bitwise: '&/2 shiftR/2',
  Combinatorics: 'choose/2',
  CSV: 'CSVRead/3 CSVWrite/3',
  FiniteSetsExt: 'FoldSet/3 kSubset/2',
  Functions: 'FoldFunctionOnSet/4 AntiFunction/1 Injection/2',
  IOUtils: 'IOEnv/0 Serialize/3 Deserialize/2 atoi/1',
  Json: 'ToJson/1 ToJsonObject/1 JsonDeserialize/1 ndJsonDeserialize/1 JsonSerialize/2 ndJsonSerialize/2',
  Randomization: 'RandomSubset/2',
  SequencesExt: 'SetToSeq/1',
  SVG: 'NodeOfRingNetwork/5',
  TLCExt: 'TLCGetOrDefault/2 TLCModelValue/1',
};

/** Operators whose TLA+ definition is only a placeholder, and that have no native implementation here. */
const unsupportedOperators: Readonly<Record<string, string>> = {
  GraphViz: 'DotDiGraph',
  IOUtils: 'IOExec IOEnvExec IOExecTemplate IOEnvExecTemplate IOSerialize IODeserialize',
  Statistics: 'ChiSquare',
  SVG: 'NodesOfDirectedMultiGraph',
  TLCExt: 'AssertError Trace CounterExample ToTrace TLCDefer TLCFP TLCEvalDefinition',
};

/** A natively implemented operator. */
export interface StandardOperator {
  readonly type: 'standard';
  readonly module: string;
  readonly name: string;
  readonly arity: number;
}

const operators: readonly StandardOperator[] = Object.entries(nativeOperators).flatMap(([module, words]) =>
  words.split(' ').map((word) => {
    const end = word.lastIndexOf('/');
    return { type: 'standard', module, name: word.slice(0, end), arity: Number(word.slice(end + 1)) };
  }),
);

export const standardOperators: ReadonlyMap<string, StandardOperator> = new Map(
  operators.map((item) => [item.name, item]),
);

/** The modules that a standard module extends, and its native operators. */
export interface StandardModule {
  readonly extends: readonly string[];
  readonly names: readonly string[];
}

const extended: Readonly<Record<string, readonly string[]>> = { Integers: ['Naturals'], Reals: ['Integers'] };

/** The modules that come with TLC. Only Bags has TLA+ source here. */
export const standardModules: ReadonlyMap<string, StandardModule> = new Map(
  ['Naturals', 'Integers', 'Reals', 'FiniteSets', 'Sequences', 'TLC', 'Bags'].map((module) => {
    const names = operators.filter((item) => item.module === module).map(({ name }) => name);
    return [module, { extends: extended[module] ?? [], names }];
  }),
);

export function isUnsupportedOperator(module: string, name: string): boolean {
  return unsupportedOperators[module]?.split(' ').includes(name) === true;
}

/** SANY's levels: 0 constant, 1 state, 2 action, 3 temporal. */
export type Level = 0 | 1 | 2 | 3;

/** The built-in operators: their names, number of operands, highest operand level, and lowest result level. */
const languageTable = [
  ['TRUE FALSE STRING BOOLEAN', 0, 0, 0],
  ['SUBSET UNION DOMAIN', 1, 2, 0],
  ['= # \\in \\notin \\subseteq \\ \\cap \\cup \\X', 2, 2, 0],
  ['~', 1, 3, 0],
  ['/\\ \\/ => <=>', 2, 3, 0],
  ["' UNCHANGED", 1, 1, 2],
  ['ENABLED', 1, 2, 1],
  ['\\cdot', 2, 2, 2],
  ['[] <>', 1, 3, 3],
  ['~> -+->', 2, 3, 3],
] as const;

type LanguageOperator = Readonly<{ operands: number; maxLevel: Level; minLevel: Level }>;

/** The built-in operators. They are in scope in every module, and cannot be redefined. */
export const languageOperators: ReadonlyMap<string, LanguageOperator> = new Map(
  languageTable.flatMap(([names, operands, maxLevel, minLevel]) =>
    names.split(' ').map((name) => [name, { operands, maxLevel, minLevel }]),
  ),
);
