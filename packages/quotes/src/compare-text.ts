import {
  checkDeclaration,
  checkFunction,
  checkText,
  definitionFields,
  type Problem,
} from './check-counterpart.js';
import { firstDifference } from './difference.js';
import { exceptions as allExceptions, type Exception, exceptionsFile } from './exceptions.js';
import { readDefinitions, type SpecDefinition } from './spec-definitions.js';
import { type Counterpart, readTranscription, type Transcription } from './transcription.js';

/** Links a TLA+ definition to the TypeScript declaration that transcribes it, its counterpart. */
export interface Reference {
  readonly module: string;
  readonly name: string;
  readonly specFile: string;
  readonly specLine: number;
  /** The counterpart's name. It equals the definition's name unless an exception applies. */
  readonly counterpart: string;
  readonly file: string;
  readonly line: number;
}

/** A definition with its counterparts, and the reason if it is exempt from the usual rule (see `Exception`). */
export interface Entry {
  readonly module: string;
  readonly name: string;
  readonly kind: SpecDefinition['kind'];
  readonly specFile: string;
  readonly specLine: number;
  readonly counterparts: readonly Reference[];
  readonly reason?: string;
  /** The module that has an identical definition, whose counterpart this definition shares. */
  readonly takenFrom?: string;
}

/** The result of a comparison. The specifications and the code agree if `problems` is empty. */
export interface Comparison {
  /** Every definition, by module, in source order. */
  readonly entries: readonly Entry[];
  readonly references: readonly Reference[];
  readonly problems: readonly Problem[];
}

/**
 * Checks that each definition of the TLA+ modules has a TypeScript counterpart whose comments quote it exactly.
 *
 * @param specsFolder the directory that contains the modules
 * @param packageDirs maps each module to the directory of the package that transcribes it; paths in the result start
 * with these directories as given
 * @throws InputError if a file cannot be read or has a syntax error
 */
export async function compareText(
  specsFolder: string,
  packageDirs: { readonly [module: string]: string },
  exceptions: readonly Exception[] = exceptionsFor(packageDirs),
): Promise<Comparison> {
  const modules = Object.entries(packageDirs);
  const transcriptions = await Promise.all(modules.map(([name, dir]) => readTranscription(name, dir)));
  const definitions = new Map<string, SpecDefinition>();
  for (const [module] of modules) {
    for (const definition of await readDefinitions(specsFolder, module)) {
      definitions.set(`${module}!${definition.name}`, definition);
    }
  }
  const tagged = transcriptions.map((transcription) =>
    collectCounterparts(transcription, definitions, packageDirs),
  );
  const counterpartsOf = (key: string) => tagged.flatMap(({ counterparts }) => counterparts.get(key) ?? []);
  const exceptionFor = (key: string) => exceptions.find((exception) => exception.definitions.includes(key));

  const entries: Entry[] = [];
  const problems: Problem[] = [];
  for (const [key, definition] of definitions) {
    const transcription = transcriptions.find(({ module }) => module === definition.module);
    if (transcription === undefined) continue;
    const [counterparts, exception] = [counterpartsOf(key), exceptionFor(key)];
    const inModule = (module: string) => definitions.get(`${module}!${definition.name}`);
    problems.push(
      ...(await checkDefinition({
        definition,
        counterparts,
        exception,
        transcription,
        findInModule: inModule,
      })),
    );
    entries.push(toEntry(definition, counterparts, exception));
  }
  problems.push(...tagged.flatMap((result) => result.problems));
  problems.push(...checkExceptions(exceptions, definitions));
  return { entries, references: entries.flatMap(({ counterparts }) => counterparts), problems };
}

interface TaggedCounterparts {
  readonly counterparts: ReadonlyMap<string, readonly Counterpart[]>;
  readonly problems: readonly Problem[];
}

/** Collects a package's counterparts by `Module!Name`, and reports invalid `@spec` tags. */
function collectCounterparts(
  { module, dir, sources }: Transcription,
  definitions: ReadonlyMap<string, SpecDefinition>,
  packageDirs: { readonly [module: string]: string },
): TaggedCounterparts {
  const counterparts = new Map<string, readonly Counterpart[]>();
  const problems: Problem[] = [];
  for (const { file, tags } of sources) {
    for (const { reference, line, declaration } of tags) {
      const [, targetModule, name] = /^(\w+)!(\w+)$/.exec(reference) ?? [];
      const report = (reason: string): void => {
        problems.push({ type: 'reference', file, line, message: `"@spec ${reference}" ${reason}` });
      };
      if (targetModule === undefined) report('is not of the form Module!Name');
      else if (!Object.hasOwn(packageDirs, targetModule))
        report(`refers to the module ${targetModule}, which no package transcribes`);
      else if (!definitions.has(reference))
        report(`cannot be resolved: ${targetModule} does not define ${name}`);
      else if (targetModule !== module) report(`is in ${dir}, which transcribes ${module}`);
      else if (declaration === undefined) {
        report('is not in a doc comment directly above an exported function or type, or a field of one');
      } else {
        counterparts.set(reference, [...(counterparts.get(reference) ?? []), { ...declaration, file }]);
      }
    }
  }
  return { counterparts, problems };
}

function toEntry(
  { module, name, kind, file: specFile, line: specLine }: SpecDefinition,
  counterparts: readonly Counterpart[],
  exception: Exception | undefined,
): Entry {
  const definition = { module, name, specFile, specLine };
  return {
    ...definition,
    kind,
    counterparts: counterparts.map(({ name: counterpart, file, line }) => ({
      ...definition,
      counterpart,
      file,
      line,
    })),
    ...(exception === undefined ? {} : { reason: exception.reason }),
    ...(exception?.type === 'taken over' ? { takenFrom: exception.from } : {}),
  };
}

/** The built-in exceptions that apply to these modules. */
function exceptionsFor(packageDirs: { readonly [module: string]: string }): readonly Exception[] {
  const isCompared = (key: string): boolean => Object.hasOwn(packageDirs, key.split('!', 1)[0] ?? '');
  return allExceptions.map((exception) => ({
    ...exception,
    definitions: exception.definitions.filter(isCompared),
  }));
}

/** Reports exceptions that are duplicates or name an unknown definition. */
function checkExceptions(
  exceptions: readonly Exception[],
  definitions: ReadonlyMap<string, SpecDefinition>,
): readonly Problem[] {
  const all = exceptions.flatMap((exception) => exception.definitions);
  const messages = all.flatMap((key, index) => {
    if (!definitions.has(key)) return [`exception for ${key}, which no module defines`];
    return all.indexOf(key) < index ? [`duplicate exception for ${key}`] : [];
  });
  return messages.map((message) => ({ type: 'exception', file: exceptionsFile, line: 1, message }));
}

/** The inputs for checking one definition. */
interface DefinitionCheck {
  readonly definition: SpecDefinition;
  /** The declarations whose `@spec` tag names the definition. */
  readonly counterparts: readonly Counterpart[];
  readonly exception: Exception | undefined;
  readonly transcription: Transcription;
  /** Looks up the definition of the same name in another module. */
  readonly findInModule: (module: string) => SpecDefinition | undefined;
}

async function checkDefinition(check: DefinitionCheck): Promise<readonly Problem[]> {
  switch (check.exception?.type) {
    case undefined:
      return checkSingleCounterpart(check);
    case 'names':
      return checkNames(check, check.exception.names);
    case 'none':
    case 'taken over':
      return checkNoCounterpart(check);
  }
}

/** Creates a problem located at the definition itself. */
function problem(type: Problem['type'], { definition }: DefinitionCheck, message: string): Problem {
  const { file, line } = definition;
  return { type, file, line, message, ...definitionFields(definition) };
}

async function checkSingleCounterpart(check: DefinitionCheck): Promise<readonly Problem[]> {
  const { definition, counterparts, transcription } = check;
  const [counterpart, second] = counterparts;
  if (counterpart === undefined) return [problem('missing', check, missingMessage(check))];
  if (second !== undefined) return [duplicateProblem(check, counterpart, second)];
  if (counterpart.name !== definition.name) return [wrongName(check, counterpart)];
  const problems = checkDeclaration(definition, counterpart, transcription);
  if (counterpart.kind !== 'function') return problems;
  return [...problems, ...(await checkFunction(definition, counterpart))];
}

function missingMessage({ definition, transcription }: DefinitionCheck): string {
  const { module, name, kind } = definition;
  const isConstantOrVariable = kind === 'constant' || kind === 'variable';
  for (const { file, declarations } of transcription.sources) {
    const expected = isConstantOrVariable ? 'field' : 'function';
    const untagged = declarations.find(
      (declaration) => declaration.name === name && declaration.kind === expected,
    );
    if (untagged !== undefined) {
      return `${name} has no counterpart; is "@spec ${module}!${name}" missing at ${file}:${untagged.line}?`;
    }
  }
  const expected = isConstantOrVariable ? 'a field' : 'an exported function';
  return `${name} has no counterpart in ${transcription.dir}; add ${expected} of that name tagged "@spec ${module}!${name}", or an exception in ${exceptionsFile}`;
}

function duplicateProblem(
  { definition }: DefinitionCheck,
  first: Counterpart,
  { file, line, name }: Counterpart,
): Problem {
  const message = `${name} transcribes ${definition.module}!${definition.name}, but so does ${first.name} at ${first.file}:${first.line}`;
  return { type: 'claimed twice', file, line, message, ...definitionFields(definition) };
}

function wrongName({ definition }: DefinitionCheck, { file, line, name }: Counterpart): Problem {
  const message = `${name} transcribes ${definition.module}!${definition.name}, so it must have the same name`;
  return { type: 'name', file, line, message, ...definitionFields(definition) };
}

/** Checks a definition whose exception lists the names of its counterparts. */
async function checkNames(check: DefinitionCheck, names: readonly string[]): Promise<readonly Problem[]> {
  const { definition, counterparts, transcription } = check;
  const [only, second] = counterparts;
  if (only?.name === definition.name && second === undefined && only.kind === 'function') {
    return [
      problem(
        'exception',
        check,
        `${definition.name} has a single counterpart with the same name: ${removalAdvice}`,
      ),
    ];
  }
  const absent = names.filter((name) => counterparts.every((counterpart) => counterpart.name !== name));
  const problems = absent.map((name) =>
    problem('missing', check, `${definition.name} has no counterpart ${name} in ${transcription.dir}`),
  );
  for (const counterpart of counterparts) {
    if (!names.includes(counterpart.name)) problems.push(wrongName(check, counterpart));
    problems.push(...checkExported(check, counterpart));
  }
  const withComments = counterparts.filter(({ trailing }) => trailing.length > 0);
  if (withComments.length === 0 && counterparts.length > 0) {
    problems.push(
      problem('text', check, `no counterpart of ${definition.name} quotes the definition in its comments`),
    );
  }
  for (const counterpart of withComments) problems.push(...(await checkText(definition, counterpart)));
  return problems;
}

/** Checks only that the counterpart is exported, because the exception allows any kind of declaration. */
function checkExported(
  { definition, transcription }: DefinitionCheck,
  counterpart: Counterpart,
): readonly Problem[] {
  return checkDeclaration(definition, counterpart, transcription).filter(({ type }) => type !== 'kind');
}

const removalAdvice = `remove its exception from ${exceptionsFile}`;

/** Checks a definition whose exception says that it has no counterpart of its own. */
function checkNoCounterpart(check: DefinitionCheck): readonly Problem[] {
  const { definition, counterparts, exception } = check;
  const [counterpart] = counterparts;
  if (counterpart !== undefined) {
    const { name, file, line } = counterpart;
    return [
      problem('exception', check, `${name} at ${file}:${line} transcribes this definition: ${removalAdvice}`),
    ];
  }
  if (exception?.type !== 'taken over') return [];
  const other = check.findInModule(exception.from);
  const { module, name, kind, formals, text } = definition;
  if (other === undefined || other.kind !== kind) {
    const message = `${module}!${name} is listed as identical to ${exception.from}!${name}, but there is no such ${kind}`;
    return [problem('exception', check, message)];
  }
  const difference = firstDifference(text, other.text);
  if (difference === undefined && formals.join() === other.formals.join()) return [];
  const [ownText, otherText] = [
    difference?.spec.text ?? formals.join(),
    difference?.code.text ?? other.formals.join(),
  ];
  const message = `${module}!${name} is listed as identical to ${exception.from}!${name}, but has "${ownText}" where ${other.file}:${difference?.code.line ?? other.line} has "${otherText}"`;
  return [problem('exception', check, message)];
}
