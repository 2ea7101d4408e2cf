import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  certificateDifference,
  certifyEngine,
  certifyGraph,
  type GraphCertificate,
  openEngine,
} from '@synod/conformance/internal';
import {
  folderOf,
  isTranscribed,
  type Model,
  type ModelEntry,
  openModel,
  type Project,
} from '@synod/models/internal';
import { explore } from '@synod/spec';
import { InputError, thousands } from '@synod/tla';
import { specFile } from '@synod/tla/node';
import { sourcesOf } from '@synod/tlc';
import { chooseModels } from '../../checker/open/specification.js';
import { liveCertificate } from '../../checker/open/tlc-export.js';
import { type Progress, terminalProgress } from '../../terminal/display.js';

export interface CertificateOptions {
  readonly live?: boolean;
  readonly write?: boolean;
}

/**
 * `synod certificate [MODEL…]`: holds the code and the compiled text to the committed certificates; with
 * `--tlc` TLC too, which is run now. With `--write` the certificate is written instead, if all agree on it.
 */
export async function certificateCommand(
  project: Project,
  names: readonly string[],
  options: CertificateOptions,
): Promise<number> {
  let exitCode = 0;
  for (const entry of chosen(project, names)) {
    const progress = terminalProgress();
    try {
      const model = await openModel(project, entry);
      const difference = await compare(project, model, options, progress);
      progress.done();
      if (difference !== undefined) exitCode = 1;
      console.log(`${entry.name}: ${difference ?? `${thousands(entry.distinct)} states, as certified`}`);
    } finally {
      progress.done();
    }
  }
  return exitCode;
}

/** Certificates hold the TypeScript, too: of models without it, those that are named are refused, and the others left out. */
function chosen(project: Project, names: readonly string[]): readonly ModelEntry[] {
  const entries = chooseModels(project, names, (model) => !model.committed);
  if (names.length > 0) return entries;
  for (const { name, module } of entries.filter((entry) => !isTranscribed(entry)))
    console.error(`synod: ${name} is left out: there is no TypeScript for ${module}`);
  return entries.filter(isTranscribed);
}

/** The first difference, or undefined. */
async function compare(
  project: Project,
  model: Model,
  { live, write }: CertificateOptions,
  progress: Progress,
): Promise<string | undefined> {
  const { entry, system } = model;
  const say = (doing: string): void => progress(`${entry.name}: ${doing}`);
  // Writing takes TLC's word, and the code's beside it; what is not written is held to what is.
  const wanted: GraphCertificate =
    write === true ? await liveCertificate(project, model, say) : await readCertificate(project, entry);
  if (live === true && write !== true) {
    const difference = certificateDifference(wanted, await liveCertificate(project, model, say));
    if (difference !== undefined) return `TLC finds ${difference}`;
  }
  const { graph } = explore(system, {
    onProgress: (count) => say(`exploring: ${count} states`),
    limit: mostStates(wanted),
  });
  say('certifying');
  const inCode = certificateDifference(wanted, certifyGraph(graph));
  const inText = certificateDifference(wanted, await textCertificate(project, model, wanted, say));
  if (inCode !== undefined || inText !== undefined) {
    const found = [
      ...(inCode === undefined ? [] : [`the code has ${inCode}`]),
      ...(inText === undefined ? [] : [`the compiled text has ${inText}`]),
    ];
    return `${found.join('; ')}; synod check ${entry.name} --tlc shows where`;
  }
  if (write === true) await writeCertificate(project, await committed(project, entry, wanted));
  return undefined;
}

/** The certificate of what the text itself says, compiled; it is explored, and its steps are not kept. */
async function textCertificate(
  project: Project,
  { entry }: Model,
  wanted: GraphCertificate,
  say: (doing: string) => void,
): Promise<GraphCertificate> {
  const file = (ending: string): string => join(folderOf(project, entry), `${entry.name}.${ending}`);
  const { engine } = await openEngine({ spec: file('tla'), config: file('cfg') });
  return certifyEngine(engine, {
    limit: mostStates(wanted),
    onProgress: (count) => say(`exploring the compiled text: ${count} states`),
  });
}

/** How many states are looked for: enough to see that there are others. */
function mostStates({ states }: GraphCertificate): number {
  return states.count * 3 + 1000;
}

/** A committed certificate: what a model's graph is held to where the graph itself is too large to keep. */
interface CommittedCertificate extends GraphCertificate {
  readonly format: 1;
  readonly model: string;
  readonly module: string;
  /** SHA-256 of each file that the model is made of. */
  readonly sources: { readonly [file: string]: string };
}

/** Where a model's certificate lies. */
function certificateFile(project: Project, model: string): string {
  return join(project.traces, model, 'certificate.json');
}

/** A certificate with what it is of. */
export async function committed(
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

/** Writes a certificate, whole or not at all. */
export async function writeCertificate(project: Project, certificate: CommittedCertificate): Promise<void> {
  const file = certificateFile(project, certificate.model);
  await mkdir(join(project.traces, certificate.model), { recursive: true });
  await writeFile(`${file}.new`, `${JSON.stringify(certificate, undefined, 2)}\n`);
  await rename(`${file}.new`, file);
}

/**
 * Reads a model's certificate.
 *
 * @throws InputError if there is none, it cannot be read, or the specification has changed since it was made
 */
async function readCertificate(project: Project, entry: ModelEntry): Promise<CommittedCertificate> {
  const file = certificateFile(project, entry.name);
  const advice = `run "synod certificate ${entry.name} --tlc --write"`;
  const text = await readFile(file, 'utf8').catch((cause: unknown) => {
    const message = `${entry.name} has neither an export nor a certificate: ${advice}, or check it with --tlc`;
    throw new InputError('no-certificate', message, { file }, { cause });
  });
  const certificate = parse(text, file);
  if (certificate.model !== entry.name) {
    throw new InputError('other-model', `this is the certificate of ${certificate.model}: ${advice}`, {
      file,
    });
  }
  const specs = folderOf(project, entry);
  for (const { name, sha256 } of await sourcesOf(entry.name, specs)) {
    if (certificate.sources[name] === sha256) continue;
    const message = `has changed since the certificate of ${entry.name} was made: ${advice}, or undo the change`;
    throw new InputError('stale-export', message, { file: specFile(specs, name) });
  }
  return certificate;
}

function parse(text: string, file: string): CommittedCertificate {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    throw new InputError('bad-certificate', `is not JSON: ${(cause as Error).message}`, { file }, { cause });
  }
  const { format, model, module, sources, initial, states, steps } = (value ??
    {}) as Partial<CommittedCertificate>;
  const right =
    format === 1 &&
    typeof model === 'string' &&
    typeof module === 'string' &&
    typeof sources === 'object' &&
    [initial, states, steps].every(
      (tally) => Number.isSafeInteger(tally?.count) && /^[0-9a-f]{64}$/.test(tally?.digest ?? ''),
    );
  if (!right) throw new InputError('bad-certificate', 'is not a certificate of format 1', { file });
  return value as CommittedCertificate;
}
