import { join } from 'node:path';
import {
  checkTranscription,
  compareWithTlc,
  type Found,
  type FoundInText,
  lookAtText,
  openEngine,
  type PackedFound,
  packFound,
  packText,
  readTlcExport,
  type Side,
  signatures,
  type TlcExport,
  type TlcExportSource,
  unpackFound,
  unpackText,
  type Verdict,
} from '@synod/conformance/internal';
import { differenceText, type ExplainedDivergence, type SideNames } from '@synod/conformance/text';
import {
  folderOf,
  isTranscribed,
  type ModelEntry,
  openModel,
  type Project,
  transcriptionOf,
} from '@synod/models/internal';
import { describe, InputError, SynodError } from '@synod/tla';
import { type CacheableSide, cachePath, readCache, writeCache } from '../../checker/open/cache.js';
import { assertStateCounts, committedSource, liveExport } from '../../checker/open/tlc-export.js';
import { colours } from '../../terminal/display.js';
import { divergenceJson } from '../../terminal/divergence-json.js';

/** The result of checking one model. It is plain data, which can be sent between threads. */
export interface Result {
  readonly model: string;
  /** How long it took, in seconds. */
  readonly seconds: number;
  readonly verdict: 'conforms' | 'diverges' | 'could not tell';
  /** Why it could not be told. */
  readonly reason?: string;
  /** A part that was not compared although the verdict might seem to cover it. */
  readonly note?: string;
  /** The extent of the comparison; undefined if the check could not tell. */
  readonly compared?: Omit<Verdict, 'conforms' | 'divergences'>;
  /** Each as it is told: plain, with colours, and for programs. */
  readonly divergences: readonly {
    readonly text: string;
    readonly coloured: string;
    readonly json: unknown;
  }[];
}

/** How one model is checked. */
export interface CheckModelOptions {
  /** Whether TLC is run now, instead of reading what it has found before. */
  readonly live: boolean;
  /** Whether nothing is taken over from earlier runs. */
  readonly fresh: boolean;
  /** Whether divergences may be told with colours. */
  readonly color: boolean;
}

/** A model to be checked. */
export interface CheckJob extends CheckModelOptions {
  readonly project: Project;
  readonly entry: ModelEntry;
}

/** A word said while a model is checked: what is done, or the side that is known from an earlier run. */
export type CheckWord = { readonly doing: string } | { readonly known: Side };

/** Fewer states than this are looked at sooner than a thread is started, or what is known of them is read. */
export const fewStates = 500;

/**
 * Checks one model against its committed export or, `live`, against what TLC finds now. What is wrong with the input is a
 * result too, so that the other models are still checked.
 */
export async function checkModel(job: CheckJob, say: (word: CheckWord) => void): Promise<Result> {
  const { entry, color } = job;
  const start = performance.now();
  const common = (): Pick<Result, 'model' | 'seconds'> => ({
    model: entry.name,
    seconds: (performance.now() - start) / 1000,
  });
  try {
    // What is wrong with a cfg file is said before that it has changed since the export.
    if (isTranscribed(entry)) await openModel(job.project, entry);
    const tlc = await tlcOf(job, say);
    const { differences, names, ...found } = await (isTranscribed(entry) ? checkCode : checkText)(
      job,
      tlc,
      say,
    );
    if (job.live && found.verdict === 'conforms') assertStateCounts(entry, tlc.counts);
    const divergences = differences.map((explained) => {
      const text = (wanted: boolean): string =>
        `${entry.name}: ${differenceText(explained, colours(wanted), names)}`;
      return { text: text(false), coloured: text(color), json: divergenceJson(explained) };
    });
    return { ...common(), ...found, divergences };
  } catch (error) {
    if (!(error instanceof SynodError)) throw error;
    const reason = error instanceof InputError ? describe(error) : error.message;
    return { ...common(), verdict: 'could not tell', reason, divergences: [] };
  }
}

type Tlc = TlcExport & Pick<TlcExportSource, 'counts'>;

/** Reads what TLC found, or has it find it now. */
async function tlcOf(job: CheckJob, say: (word: CheckWord) => void): Promise<Tlc> {
  const { project, entry, live } = job;
  say({ doing: live ? 'running TLC' : 'reading the export' });
  if (live) return liveExport(project, entry, (doing) => say({ doing }));
  const source = await committedSource(project, entry);
  const read = (): Promise<Found> => readTlcExport(source);
  return {
    ...(await known(job, 'expected', undefined, read, [packFound, unpackFound], say)),
    counts: source.counts,
  };
}

/** The findings of a look at a side: read from a file, if nothing that it depends on has changed since an earlier run. */
async function known<F, P extends PackedFound>(
  { project, entry, live, fresh }: CheckJob,
  side: CacheableSide,
  asked: unknown,
  look: () => F | Promise<F>,
  [pack, unpack]: readonly [pack: (found: F) => P, unpack: (packed: P) => F],
  say: (word: CheckWord) => void,
): Promise<F> {
  const place = live || entry.distinct < fewStates ? undefined : cachePath(project, entry, side, asked);
  const kept = place === undefined || fresh ? undefined : readCache(place);
  if (kept !== undefined) {
    say({ known: side });
    return unpack(kept as P);
  }
  const found = await look();
  if (place !== undefined) writeCache(place, pack(found));
  return found;
}

/** The result of comparing the sides of a model. */
interface Compared extends Omit<Result, 'model' | 'seconds' | 'divergences'> {
  readonly differences: readonly ExplainedDivergence[];
  /** The names of the sides, if not the usual ones. */
  readonly names?: SideNames;
}

const fileOf = ({ project, entry }: CheckJob, ending: string): string =>
  join(folderOf(project, entry), `${entry.name}.${ending}`);

async function checkCode(job: CheckJob, tlc: Tlc, say: (word: CheckWord) => void): Promise<Compared> {
  const { specification, url } = transcriptionOf(job.entry.module);
  const report = await checkTranscription(specification, fileOf(job, 'tla'), {
    source: url,
    tlc,
    keep: (system, look) => known(job, 'compiled', signatures(system), look, [packText, unpackText], say),
    onProgress: (doing) => say({ doing }),
  });
  const { verdict, figures, differences, notCompared } = report;
  if (figures === undefined) return { verdict, reason: notCompared.join(), differences };
  return { verdict, compared: figures, differences };
}

/** Two sides are compared, and the text has the place of the code. */
const textNames: SideNames = {
  expected: ['TLC', 'TLC:     '],
  compiled: ['the compiled text', 'the text:'],
  actual: ['the compiled text', 'the text:'],
};

/**
 * Checks a model of a module that there is no TypeScript for: what the compiled text of the module does is compared with TLC's export
 * alone. The result says so.
 */
async function checkText(job: CheckJob, { graph }: Tlc, say: (word: CheckWord) => void): Promise<Compared> {
  const { entry } = job;
  const onProgress = (doing: string): void => say({ doing });
  onProgress('compiling the text');
  const { engine } = await openEngine({ spec: fileOf(job, 'tla'), cfg: fileOf(job, 'cfg') });
  const text: FoundInText = lookAtText(engine, {
    expected: entry.distinct,
    operators: [],
    domain: () => [],
    onProgress,
  });
  onProgress('comparing');
  const { divergences, depth } = compareWithTlc(graph, text);
  const differences = [...divergences, ...text.broken].map((divergence) => ({ divergence, conjuncts: [] }));
  return {
    verdict: differences.length === 0 ? 'conforms' : 'diverges',
    note: `there is no TypeScript for ${entry.module}: only its text, compiled, was compared with what TLC found`,
    compared: {
      module: entry.module,
      sides: ['expected', 'compiled'],
      states: graph.size,
      steps: graph.targets.length,
      depth,
      operators: { count: 0, values: 0 },
      invariants: engine.invariants.map(({ name }) => name),
      refinements: [],
    },
    differences,
    names: textNames,
  };
}
