import type { Project } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import { isSilentLog, type TraceEvent, type TraceStream } from '@synod/trace-validation/internal';
import { assertSameRun, declaredConstants } from './header.js';
import { observedLog } from './log/specification.js';
import type { Constants, ObservedSpecification } from './monitor.js';
import { observedRaft } from './raft/specification.js';
import { type Step, stepReader } from './steps.js';
import { inferVoters, type ObservedSource, type OpenedSource, type Survey, surveyRun } from './survey.js';

export interface ObservedContext {
  readonly openProject: () => Promise<Project>;
  readonly expired: () => boolean;
  readonly progress: (message: string) => void;
}

/** A run whose constants are known. */
export interface Run {
  readonly sources: readonly [ObservedSource, ...ObservedSource[]];
  /** Whether the voters are only the servers that appear in the lines. */
  readonly guessesVoters?: boolean;
  /** One per source. With a survey, they have been read to their ends. */
  readonly streams: readonly [TraceStream, ...TraceStream[]];
  readonly specification: ObservedSpecification;
  readonly constants: Constants;
  readonly readStep: (event: TraceEvent) => Step;
  /** Absent for a trace that is followed. */
  readonly survey: Survey | undefined;
  /** Reports progress, and throws at the deadline. */
  readonly onMatched: (events: number) => void;
}

/** An empty file is read as if it had only the header of the others. */
async function openSources(sources: Run['sources']): Promise<readonly OpenedSource[]> {
  const streams = new Map<ObservedSource, TraceStream>();
  for (const source of sources) {
    try {
      streams.set(source, await source.open());
    } catch (error) {
      if (!isSilentLog(error) || (streams.size === 0 && source === sources.at(-1))) throw error;
    }
  }
  const [{ header }] = [...streams.values()] as [TraceStream];
  const empty = { header, warnings: [], leftOut: [], events: { async *[Symbol.asyncIterator]() {} } };
  return sources.map((source) => ({ source, stream: streams.get(source) ?? empty }));
}

/**
 * @param follow the only source is still growing, so it is not read yet
 * @throws InputError for invalid input, or if the voters are unknown
 */
export async function openRun(
  spec: string,
  sources: Run['sources'],
  follow: boolean,
  { expired, progress }: ObservedContext,
): Promise<Run> {
  const specification = spec === observedLog.name ? observedLog : observedRaft;
  const opened = await openSources(sources);
  const streams = opened.map(({ stream }) => stream) as [TraceStream, ...TraceStream[]];
  const [[{ header }], [{ file }]] = [streams, sources];
  assertSameRun(streams.map((stream) => stream.header));
  for (const stream of streams) declaredConstants(stream.header);
  const { voters, ...declared } = declaredConstants(header);
  const readStep = stepReader(spec, specification.signatures);
  const reporter = (verb: string) => (events: number) => {
    if (!follow && events % 1024 !== 0) return;
    const status = `${counted(events, 'event')} ${verb}`;
    progress(`${file}: ${status}`);
    if (expired()) throw new InputError('limit', `timed out with ${status}: increase --timeout.`, { file });
  };
  const run = { sources, streams, specification, readStep, onMatched: reporter('matched') };
  if (!follow) {
    const survey = await surveyRun(opened, readStep, declared.firstIndex, reporter('read'));
    // An unread Configure line could replace an earlier one.
    const isConfigured = survey.roster.initialVoters.size > 0 && survey.malformed === undefined;
    return {
      ...run,
      survey,
      guessesVoters: voters === undefined && !isConfigured,
      constants: { ...declared, voters: voters ?? inferVoters(survey, file) },
    };
  }
  if (voters !== undefined && header.declaresTotalOrder === true)
    return { ...run, survey: undefined, constants: { ...declared, voters } };
  const message = `to follow a trace of ${spec}, its header needs "order": "total" and the initial voters: "constants": {"Voters": [...]}.`;
  throw new InputError('options', message, header.place);
}
