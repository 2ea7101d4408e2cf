import { about, checkDeclaration, checkFunction, checkText, type Problem } from './check-counterpart.js';
import { firstDifference } from './difference.js';
import { exceptions as allExceptions, type Exception, exceptionsFile } from './exceptions.js';
import { readDefinitions, type SpecDefinition } from './spec-definitions.js';
import { type Counterpart, readTranscription, type Transcription } from './typescript-source.js';

/** A definition, and what transcribes it. */
export interface Reference {
  readonly module: string;
  readonly name: string;
  readonly specFile: string;
  readonly specLine: number;
  /** The counterpart's name: the definition's, but for an exception. */
  readonly counterpart: string;
  readonly file: string;
  readonly line: number;
}

/** A definition, with its counterparts or the reason why it has none (or some of another name). */
export interface Entry {
  readonly module: string;
  readonly name: string;
  readonly kind: SpecDefinition['kind'];
  readonly specFile: string;
  readonly specLine: number;
  readonly counterparts: readonly Reference[];
  readonly reason?: string;
  /** The module whose counterpart of the same name stands for this one too. */
  readonly takenFrom?: string;
}

/** The result of a comparison. Specification and code agree if there are no problems. */
export interface Comparison {
  /** Every definition, module by module, in the order of its text. */
  readonly entries: readonly Entry[];
  readonly references: readonly Reference[];
  readonly problems: readonly Problem[];
}

/**
 * Holds the text of specifications and the code that transcribes it against each other.
 *
 * @param specsFolder where the modules lie
 * @param packageFolders for each module, the folder of the package that transcribes it; files in the result begin
 *   with these folders as they are given
 * @throws InputError if a file cannot be read, or is not TLA+ or no TypeScript
 */
export async function compareText(
  specsFolder: string,
  packageFolders: { readonly [module: string]: string },
  exceptions: readonly Exception[] = exceptionsFor(packageFolders),
): Promise<Comparison> {
  const modules = Object.entries(packageFolders);
  const transcriptions = await Promise.all(modules.map(([name, folder]) => readTranscription(name, folder)));
  const definitions = new Map<string, SpecDefinition>();
  for (const [module] of modules) {
    for (const definition of await readDefinitions(specsFolder, module)) {
      definitions.set(`${module}!${definition.name}`, definition);
    }
  }
  const claims = transcriptions.map((transcription) => claimsOf(transcription, definitions, packageFolders));
  const claimed = (key: string) => claims.flatMap(({ counterparts }) => counterparts.get(key) ?? []);
  const excepted = (key: string) => exceptions.find((exception) => exception.definitions.includes(key));

  const entries: Entry[] = [];
  const problems: Problem[] = [];
  for (const [key, definition] of definitions) {
    const transcription = transcriptions.find(({ module }) => module === definition.module);
    if (transcription === undefined) continue;
    const [counterparts, exception] = [claimed(key), excepted(key)];
    const inModule = (module: string) => definitions.get(`${module}!${definition.name}`);
    problems.push(
      ...(await checkDefinition({ definition, counterparts, exception, transcription, in: inModule })),
    );
    entries.push(entryOf(definition, counterparts, exception));
  }
  problems.push(...claims.flatMap((claim) => claim.problems));
  problems.push(...unknownExceptions(exceptions, definitions));
  return { entries, references: entries.flatMap(({ counterparts }) => counterparts), problems };
}

interface Claims {
  readonly counterparts: ReadonlyMap<string, readonly Counterpart[]>;
  readonly problems: readonly Problem[];
}

/** The counterparts of a package by `Module!Name`, and the references that point nowhere. */
function claimsOf(
  { module, folder, sources }: Transcription,
  definitions: ReadonlyMap<string, SpecDefinition>,
  packageFolders: { readonly [module: string]: string },
): Claims {
  const counterparts = new Map<string, readonly Counterpart[]>();
  const problems: Problem[] = [];
  for (const { file, tags } of sources) {
    for (const { reference, line, declaration } of tags) {
      const [, to, name] = /^(\w+)!(\w+)$/.exec(reference) ?? [];
      const wrong = (why: string): void => {
        problems.push({ type: 'reference', file, line, message: `"@spec ${reference}" ${why}` });
      };
      if (to === undefined) wrong('is not of the form Module!Name');
      else if (!Object.hasOwn(packageFolders, to))
        wrong(`names the module ${to}, which no package transcribes`);
      else if (!definitions.has(reference)) wrong(`points nowhere: ${to} has no ${name}`);
      else if (to !== module) wrong(`stands in ${folder}, which transcribes ${module}`);
      else if (declaration === undefined) {
        wrong('is not in a doc comment directly above an exported function or type, or a field of one');
      } else {
        counterparts.set(reference, [...(counterparts.get(reference) ?? []), { ...declaration, file }]);
      }
    }
  }
  return { counterparts, problems };
}

function entryOf(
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

/** The exceptions that are known for these modules. */
function exceptionsFor(packageFolders: { readonly [module: string]: string }): readonly Exception[] {
  const isCompared = (key: string): boolean => Object.hasOwn(packageFolders, key.split('!', 1)[0] ?? '');
  return allExceptions.map((exception) => ({
    ...exception,
    definitions: exception.definitions.filter(isCompared),
  }));
}

/** Exceptions for what is not there, or is excepted already. */
function unknownExceptions(
  exceptions: readonly Exception[],
  definitions: ReadonlyMap<string, SpecDefinition>,
): readonly Problem[] {
  const all = exceptions.flatMap((exception) => exception.definitions);
  const wrong = all.flatMap((key, index) => {
    if (!definitions.has(key)) return [`there is an exception for ${key}, which no module defines`];
    return all.indexOf(key) < index ? [`there are two exceptions for ${key}`] : [];
  });
  return wrong.map((message) => ({ type: 'exception', file: exceptionsFile, line: 1, message }));
}

/** All that is needed to judge one definition. */
interface Case {
  readonly definition: SpecDefinition;
  /** The declarations that claim to transcribe the definition. */
  readonly counterparts: readonly Counterpart[];
  readonly exception: Exception | undefined;
  readonly transcription: Transcription;
  /** The definition of this name in another module. */
  readonly in: (module: string) => SpecDefinition | undefined;
}

/** Finds the problems in the transcription of one definition. */
async function checkDefinition(judged: Case): Promise<readonly Problem[]> {
  switch (judged.exception?.type) {
    case undefined:
      return checkOne(judged);
    case 'names':
      return checkNames(judged, judged.exception.names);
    case 'none':
    case 'taken over':
      return checkNone(judged);
  }
}

/** A problem with the definition itself, told where it stands. */
function problem(type: Problem['type'], { definition }: Case, message: string): Problem {
  const { file, line } = definition;
  return { type, file, line, message, ...about(definition) };
}

async function checkOne(judged: Case): Promise<readonly Problem[]> {
  const { definition, counterparts, transcription } = judged;
  const [counterpart, second] = counterparts;
  if (counterpart === undefined) return [problem('missing', judged, missing(judged))];
  if (second !== undefined) return [claimedTwice(judged, counterpart, second)];
  if (counterpart.name !== definition.name) return [otherName(judged, counterpart)];
  const problems = checkDeclaration(definition, counterpart, transcription);
  if (counterpart.kind !== 'function') return problems;
  return [...problems, ...(await checkFunction(definition, counterpart))];
}

function missing({ definition, transcription }: Case): string {
  const { module, name, kind } = definition;
  const declared = kind === 'constant' || kind === 'variable';
  for (const { file, declarations } of transcription.sources) {
    const wanted = declared ? 'field' : 'function';
    const found = declarations.find(
      (declaration) => declaration.name === name && declaration.kind === wanted,
    );
    if (found !== undefined) {
      return `${name} has no counterpart: does ${file}:${found.line} lack its "@spec ${module}!${name}"?`;
    }
  }
  const wanted = declared ? 'a field' : 'an exported function';
  return `${name} has no counterpart in ${transcription.folder}: it needs ${wanted} of its name with "@spec ${module}!${name}", or a reason in ${exceptionsFile}`;
}

function claimedTwice({ definition }: Case, first: Counterpart, { file, line, name }: Counterpart): Problem {
  const message = `${name} claims ${definition.module}!${definition.name}, which ${first.name} at ${first.file}:${first.line} claims too`;
  return { type: 'claimed twice', file, line, message, ...about(definition) };
}

function otherName({ definition }: Case, { file, line, name }: Counterpart): Problem {
  const message = `${name} transcribes ${definition.module}!${definition.name}: give it that name`;
  return { type: 'name', file, line, message, ...about(definition) };
}

/** A definition with counterparts of other names, or more than one. */
async function checkNames(judged: Case, names: readonly string[]): Promise<readonly Problem[]> {
  const { definition, counterparts, transcription } = judged;
  const [only, second] = counterparts;
  if (only?.name === definition.name && second === undefined && only.kind === 'function') {
    return [problem('exception', judged, `${definition.name} has one counterpart, of its name: ${unneeded}`)];
  }
  const absent = names.filter((name) => counterparts.every((counterpart) => counterpart.name !== name));
  const problems = absent.map((name) =>
    problem('missing', judged, `${definition.name} has no counterpart ${name} in ${transcription.folder}`),
  );
  for (const counterpart of counterparts) {
    if (!names.includes(counterpart.name)) problems.push(otherName(judged, counterpart));
    problems.push(...exportedOnly(judged, counterpart));
  }
  const worded = counterparts.filter(({ trailing }) => trailing.length > 0);
  if (worded.length === 0 && counterparts.length > 0) {
    problems.push(problem('text', judged, `no counterpart of ${definition.name} has its text in comments`));
  }
  for (const counterpart of worded) problems.push(...(await checkText(definition, counterpart)));
  return problems;
}

/** The exception covers the kind of the declaration, so that is not a problem. */
function exportedOnly({ definition, transcription }: Case, counterpart: Counterpart): readonly Problem[] {
  return checkDeclaration(definition, counterpart, transcription).filter(({ type }) => type !== 'kind');
}

const unneeded = `its exception in ${exceptionsFile} is not needed any more`;

/** A definition without a counterpart of its own. */
function checkNone(judged: Case): readonly Problem[] {
  const { definition, counterparts, exception } = judged;
  const [counterpart] = counterparts;
  if (counterpart !== undefined) {
    const { name, file, line } = counterpart;
    return [problem('exception', judged, `${name} at ${file}:${line} transcribes it: ${unneeded}`)];
  }
  if (exception?.type !== 'taken over') return [];
  const other = judged.in(exception.from);
  const { module, name, kind, formals, text } = definition;
  if (other === undefined || other.kind !== kind) {
    const message = `${module}!${name} is said to be ${exception.from}!${name}, and there is no such ${kind}`;
    return [problem('exception', judged, message)];
  }
  const difference = firstDifference(text, other.text);
  if (difference === undefined && formals.join() === other.formals.join()) return [];
  const [own, others] = [
    difference?.spec.text ?? formals.join(),
    difference?.code.text ?? other.formals.join(),
  ];
  const message = `${module}!${name} is said to be ${exception.from}!${name} word for word, and has "${own}" where ${other.file}:${difference?.code.line ?? other.line} has "${others}"`;
  return [problem('exception', judged, message)];
}
