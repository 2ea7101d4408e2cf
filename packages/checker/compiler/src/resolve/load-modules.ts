import { InputError, type Place } from '@synod/tla';
import { libraryText } from '#library';
import { memo } from '../formula/formula.js';
import { parseModule } from '../parse/parse-module.js';
import { type Module, placeOf } from '../parse/syntax.js';

/** The text of a module, alone or with the name that its file has in places. */
export type ModuleText =
  | string
  | {
      readonly text: string;
      readonly file: string;
      /** Whether TLC has Java for it: then a module that is built in here is taken in its place. */
      readonly hasJava?: boolean;
    };

type TextOfFile = Exclude<ModuleText, string>;

/** Finds the text of a module by its name; undefined if there is none. */
export type ReadModule = (name: string) => Promise<ModuleText | undefined>;

/** Modules by name. */
export type Modules = ReadonlyMap<string, Module>;

/**
 * Reads a module and all that it names in EXTENDS and INSTANCE, and they in turn. Of the standard modules and of those of the
 * community there are texts here, for those that `read` does not have.
 *
 * @param root the name of the module to begin with
 * @param read gives the text of a module by its name, undefined if there is none; places name the file `<name>.tla` unless it
 *   gives another name with the text
 * @param readStandard the same for the standard modules: Naturals, Integers, Reals, FiniteSets, Sequences, Bags and TLC
 * @param parse takes the place of `parseModule` for the texts that these two give: a module is plain data, which can be kept
 * @throws InputError `tla-unknown-module`, `tla-module-name`, `tla-cycle`, and what `parseModule` throws
 */
export async function loadModules(
  root: string,
  read: ReadModule,
  readStandard: ReadModule = () => Promise.resolve(undefined),
  parse: (text: string, file: string) => Promise<Module> = parseModule,
): Promise<Modules> {
  const modules = new Map<string, Module>();
  let rootText: TextOfFile | undefined;
  const find = async (name: string): Promise<Module | undefined> => {
    if (name.startsWith(ours)) return libraryModule(name.slice(ours.length));
    const isStandard = standardModules.has(name);
    const given = await (isStandard ? readStandard : read)(name);
    const found = typeof given === 'string' ? { text: given, file: `${name}.tla` } : given;
    if (name === root) rootText = found;
    if (found !== undefined && found.hasJava !== true) return parsed(found, name, parse);
    const builtIn = await libraryModule(name);
    if (builtIn !== undefined || isStandard) return builtIn;
    const text = found ?? (rootText && withinFile(rootText, name));
    return text === undefined ? undefined : parsed(text, name, parse);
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

/** The same file from a later module on, each line where it is: the last place where TLC looks for a module. */
function withinFile({ text, file }: TextOfFile, name: string): TextOfFile | undefined {
  const start = new RegExp(`^-{4,}[ \\t]*MODULE[ \\t]+${name}[ \\t]*-{4,}`, 'm').exec(text)?.index;
  if (start === undefined) return undefined;
  return { text: text.slice(0, start).replace(/[^\r\n]/g, ' ') + text.slice(start), file };
}

const known = new Map<string, Promise<Module>>();

/** A module, parsed. Models of one specification share theirs: the same text of the same file is parsed once a process. */
async function parsed({ text, file }: TextOfFile, name: string, parse: typeof parseModule): Promise<Module> {
  // So many are not asked for again soon.
  if (known.size === 100) known.clear();
  const module = await memo(known, `${file}\n${text}`, () => parse(text, file));
  if (module.name === name) return module;
  const message = `the file holds module ${module.name}, not ${name}`;
  throw new InputError('tla-module-name', message, { file, line: 1 });
}

/** Stands before the name of a module of `library/` where only that is meant, whatever else has the name. */
const ours = 'synod!';

const library = new Map<string, Promise<Module | undefined>>();

/** A module of `library/`; undefined if there is none of that name. */
function libraryModule(name: string): Promise<Module | undefined> {
  return memo(library, name, () => ownModule(`${name}.tla`));
}

async function ownModule(file: string): Promise<Module | undefined> {
  const text = await libraryText(file);
  return text === undefined ? undefined : closed(await parseModule(text, file));
}

function ofOurs(name: string): string {
  return standardModules.has(name) && name !== 'Bags' ? name : `${ours}${name}`;
}

/** The modules of the library know each other, and none of a user's that are called like one of them. */
function closed(module: Module): Module {
  return {
    ...module,
    isBuiltIn: true,
    extends: module.extends.map((one) => ({ ...one, name: ofOurs(one.name) })),
    needs: module.needs.map((one) => ({ ...one, name: ofOurs(one.name) })),
    units: module.units.map((unit) =>
      unit.type === 'instance' ? { ...unit, module: ofOurs(unit.module) } : unit,
    ),
  };
}

/**
 * The modules of TLA+ and of its community, and which of their operators are code of ours, as TLC has them in Java, with the number
 * of their parameters. A definition of such an operator is not evaluated, in whoever's text of the module it stands. All others are
 * TLA+, in `library/`.
 */
const table: Readonly<Record<string, string>> = {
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

/** Operators of which the text says no more than that they have some value, and that nothing here can evaluate. */
const refused: Readonly<Record<string, string>> = {
  GraphViz: 'DotDiGraph',
  IOUtils: 'IOExec IOEnvExec IOExecTemplate IOEnvExecTemplate IOSerialize IODeserialize',
  Statistics: 'ChiSquare',
  SVG: 'NodesOfDirectedMultiGraph',
  TLCExt: 'AssertError Trace CounterExample ToTrace TLCDefer TLCFP TLCEvalDefinition',
};

/** An operator that is code. */
export interface StandardOperator {
  readonly type: 'standard';
  readonly module: string;
  readonly name: string;
  readonly arity: number;
}

const operators: readonly StandardOperator[] = Object.entries(table).flatMap(([module, words]) =>
  words.split(' ').map((word) => {
    const end = word.lastIndexOf('/');
    return { type: 'standard', module, name: word.slice(0, end), arity: Number(word.slice(end + 1)) };
  }),
);

export const standardOperators: ReadonlyMap<string, StandardOperator> = new Map(
  operators.map((one) => [one.name, one]),
);

/** The modules that one extends, and those of its operators that are code. */
export interface StandardModule {
  readonly extends: readonly string[];
  readonly names: readonly string[];
}

const extended: Readonly<Record<string, readonly string[]>> = { Integers: ['Naturals'], Reals: ['Integers'] };

/** The modules that TLC comes with. All but Bags have no text here. */
export const standardModules: ReadonlyMap<string, StandardModule> = new Map(
  ['Naturals', 'Integers', 'Reals', 'FiniteSets', 'Sequences', 'TLC', 'Bags'].map((module) => {
    const names = operators.filter((one) => one.module === module).map(({ name }) => name);
    return [module, { extends: extended[module] ?? [], names }];
  }),
);

/** Whether an operator of a module has no value here. */
export function isRefused(module: string, name: string): boolean {
  return refused[module]?.split(' ').includes(name) === true;
}

/** 0 a constant, 1 a state, 2 an action (a step), 3 a temporal formula (a behaviour), as SANY counts. */
export type Level = 0 | 1 | 2 | 3;

/** The operators of the language: of each the number of its operands, their highest level, and the level that it has at least. */
const operatorsOfLanguage = [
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

type OfLanguage = Readonly<{ operands: number; most: Level; least: Level }>;

/** They are there in every module, which can have none of its own with such a name. */
export const language: ReadonlyMap<string, OfLanguage> = new Map(
  operatorsOfLanguage.flatMap(([names, operands, most, least]) =>
    names.split(' ').map((name) => [name, { operands, most, least }]),
  ),
);
