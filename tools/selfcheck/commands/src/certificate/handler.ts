import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Checklist, type Conclusion, type RemarkOptions, uncheckedLines } from '@synod/checklist/internal';
import {
  certificateDifference,
  certifyEngine,
  certifyGraph,
  type GraphCertificate,
  openEngine,
} from '@synod/conformance/internal';
import {
  chooseModels,
  folderOf,
  isTranscribed,
  type Model,
  type ModelEntry,
  openModel,
  type Project,
} from '@synod/models/internal';
import { explore } from '@synod/spec';
import { InputError } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import { matchesSourceHash, specFile } from '@synod/tla/node/internal';
import { sourcesOf } from '@synod/tlc/internal';
import {
  bundledChecklist,
  certifyWithTlc,
  graphOnlyPolicy,
  type Progress,
  terminalProgress,
  wrapToTerminal,
} from '@synod/trace/internal';

export interface CertificateOptions extends RemarkOptions {
  readonly tlc?: boolean;
  readonly write?: boolean;
}

/**
 * Runs `selfcheck certificate [MODEL…]`, which checks the TypeScript transcription and the compiled TLA+ specification
 * against the committed certificates (state graph digests). `--tlc` also checks a new TLC run. `--write` writes a new
 * certificate instead, if the transcription and the compiled specification both agree with TLC.
 */
export async function certificateCommand(
  project: Project,
  names: readonly string[],
  options: CertificateOptions,
): Promise<Conclusion> {
  const entries = selectModels(project, names);
  if (entries.length === 0) throw new InputError('no-models', 'no models to check');
  const checklist = new Checklist();
  for (const entry of entries) checklist.include(await checkModel(project, entry, options), entry.name);
  const conclusion = checklist.conclude(options);
  for (const line of uncheckedLines(conclusion.unchecked)) console.log(wrapToTerminal(line));
  return conclusion;
}

async function checkModel(
  project: Project,
  entry: ModelEntry,
  options: CertificateOptions,
): Promise<Conclusion> {
  const model = await openModel(project, entry);
  const checklist = await bundledChecklist(project, entry, graphOnlyPolicy);
  const check = { kind: 'comparison', name: `the certificate of ${entry.name}` } as const;
  checklist.add(check);
  const progress = terminalProgress();
  const result = await compare(project, model, options, progress).finally(() => progress.done());
  if ('difference' in result) {
    checklist.fail(check);
    console.log(`${entry.name}: ${result.difference}`);
  } else {
    checklist.pass(check, { unit: 'states', count: result.states });
    console.log(`${entry.name}: ${thousands(result.states)} states, matches the certificate`);
  }
  return checklist.conclude();
}

/** The check needs a TypeScript transcription. Models without one are skipped by default, and rejected if named. */
function selectModels(project: Project, names: readonly string[]): readonly ModelEntry[] {
  const entries = chooseModels(project, names, (model) => !model.committed);
  if (names.length > 0) return entries;
  for (const { name, module } of entries.filter((entry) => !isTranscribed(entry)))
    console.error(`synod: skipping ${name}: ${module} has no TypeScript transcription`);
  return entries.filter(isTranscribed);
}

/** Describes how a model's state graphs differ from its certificate, or counts their states if they match. */
async function compare(
  project: Project,
  model: Model,
  { tlc, write }: CertificateOptions,
  progress: Progress,
): Promise<{ readonly difference: string } | { readonly states: number }> {
  const { entry, system } = model;
  const report = (activity: string): void => progress(`${entry.name}: ${activity}`);
  // With `--write`, TLC's result is the reference. Otherwise the committed certificate is.
  const expected: GraphCertificate =
    write === true ? await certifyWithTlc(project, model, report) : await readCertificate(project, entry);
  if (tlc === true && write !== true) {
    const difference = certificateDifference(expected, await certifyWithTlc(project, model, report));
    if (difference !== undefined) return { difference: `TLC found ${difference}` };
  }
  const { graph } = explore(system, {
    onProgress: (count) => report(`exploring: ${count} states`),
    limit: stateLimit(expected),
  });
  report('certifying');
  const codeDifference = certificateDifference(expected, certifyGraph(graph));
  const compiledDifference = certificateDifference(
    expected,
    await certifyCompiledSpec(project, model, expected, report),
  );
  if (codeDifference !== undefined || compiledDifference !== undefined) {
    const differences = [
      ...(codeDifference === undefined ? [] : [`the TypeScript code has ${codeDifference}`]),
      ...(compiledDifference === undefined ? [] : [`the compiled specification has ${compiledDifference}`]),
    ];
    return { difference: `${differences.join('; ')}; run "synod conform ${entry.name} --tlc" for details` };
  }
  if (write === true) await writeCertificate(project, await withMetadata(project, entry, expected));
  return { states: graph.size };
}

/** Computes the certificate of the compiled specification, without storing its transitions. */
async function certifyCompiledSpec(
  project: Project,
  { entry }: Model,
  expected: GraphCertificate,
  report: (activity: string) => void,
): Promise<GraphCertificate> {
  const file = (extension: string): string => join(folderOf(project, entry), `${entry.name}.${extension}`);
  const { engine } = await openEngine({ spec: file('tla'), cfg: file('cfg') });
  return certifyEngine(engine, {
    limit: stateLimit(expected),
    onProgress: (count) => report(`exploring the compiled specification: ${count} states`),
  });
}

/** The limit for exploration: well above the certificate's state count, so that reaching it shows a mismatch. */
function stateLimit({ states }: GraphCertificate): number {
  return states.count * 3 + 1000;
}

/** A committed certificate: the digest of a graph that is too large to commit. */
interface CommittedCertificate extends GraphCertificate {
  readonly format: 1;
  readonly model: string;
  readonly module: string;
  /** The SHA-256 of each of the model's source files. */
  readonly sources: { readonly [file: string]: string };
}

function certificateFile(project: Project, model: string): string {
  return join(project.traces, model, 'certificate.json');
}

/** Adds the model's name and source hashes to a certificate. */
export async function withMetadata(
  project: Project,
  entry: ModelEntry,
  { initial, states, steps }: GraphCertificate,
): Promise<CommittedCertificate> {
  const { name, module } = entry;
  const sources = await sourcesOf(name, folderOf(project, entry));
  const hashes = sources.map(({ name: file, sha256 }) => [file, sha256] as const);
  hashes.sort(([left], [right]) => (left < right ? -1 : 1));
  return { format: 1, model: name, module, sources: Object.fromEntries(hashes), initial, states, steps };
}

/** Writes a certificate atomically. */
export async function writeCertificate(project: Project, certificate: CommittedCertificate): Promise<void> {
  const file = certificateFile(project, certificate.model);
  await mkdir(join(project.traces, certificate.model), { recursive: true });
  await writeFile(`${file}.new`, `${JSON.stringify(certificate, undefined, 2)}\n`);
  await rename(`${file}.new`, file);
}

/**
 * Reads a model's certificate.
 *
 * @throws InputError if it is missing or unreadable, or the specification has changed since it was written
 */
async function readCertificate(project: Project, entry: ModelEntry): Promise<CommittedCertificate> {
  const file = certificateFile(project, entry.name);
  const advice = `run "npm run selfcheck -- certificate ${entry.name} --tlc --write"`;
  const text = await readFile(file, 'utf8').catch((cause: unknown) => {
    const message = `${entry.name} has no certificate: ${advice}, or use "synod conform ${entry.name} --tlc"`;
    throw new InputError('no-certificate', message, { file }, { cause });
  });
  const certificate = parse(text, file);
  if (certificate.model !== entry.name) {
    throw new InputError(
      'other-model',
      `this certificate is for a different model, ${certificate.model}: ${advice}`,
      {
        file,
      },
    );
  }
  const specs = folderOf(project, entry);
  for (const { name } of await sourcesOf(entry.name, specs)) {
    const source = specFile(specs, name);
    if (matchesSourceHash(await readFile(source), certificate.sources[name] ?? '')) continue;
    const message = `modified since the certificate of ${entry.name} was written: ${advice}, or revert the change`;
    throw new InputError('stale-export', message, { file: source });
  }
  return certificate;
}

function parse(text: string, file: string): CommittedCertificate {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    throw new InputError('bad-certificate', `invalid JSON: ${(cause as Error).message}`, { file }, { cause });
  }
  const { format, model, module, sources, initial, states, steps } = (value ??
    {}) as Partial<CommittedCertificate>;
  const isValid =
    format === 1 &&
    typeof model === 'string' &&
    typeof module === 'string' &&
    typeof sources === 'object' &&
    [initial, states, steps].every(
      (tally) => Number.isSafeInteger(tally?.count) && /^[0-9a-f]{64}$/.test(tally?.digest ?? ''),
    );
  if (!isValid)
    throw new InputError('bad-certificate', 'not a valid certificate (expected format 1)', { file });
  return value as CommittedCertificate;
}
