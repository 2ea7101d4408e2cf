// The first of two passes over a run's files. It finds the servers, and the malformed line at which a file ends.

import { InputError, type Place } from '@synod/tla';
import {
  createSequenceChecker,
  isSilentLog,
  type TraceEvent,
  type TraceStream,
} from '@synod/trace-validation/internal';
import { type Leniency, serverList } from './monitor.js';
import { type AnyStep, askForVoters, configuredVoters, likelyVoters, Roster } from './roster.js';
import type { Step } from './steps.js';

/** A trace file that can be read more than once. */
export interface ObservedSource {
  readonly file: string;
  open(): Promise<TraceStream>;
}

export interface OpenedSource {
  readonly source: ObservedSource;
  readonly stream: TraceStream;
}

/** The lines of one server in one file. */
export interface Part {
  readonly source: ObservedSource;
  /** The number of events in earlier files. */
  readonly offset: number;
  readonly first: TraceEvent;
  count: number;
}

export interface Survey extends Leniency {
  readonly events: number;
  /** The files without events. */
  readonly emptyFiles: readonly string[];
  /** A process of which some clock has seen a later event than its last line. */
  readonly truncatedProcess: string | undefined;
  /** For each server that has lines, its parts in order. */
  readonly servers: ReadonlyMap<string, readonly Part[]>;
  readonly roster: Roster;
  readonly hasClocks: boolean;
  readonly hasTimestamps: boolean;
  /** Whether every line has a timestamp. */
  readonly isFullyTimed: boolean;
  /** The first invalid line. The survey covers each file only up to its own. */
  readonly malformed: InputError | undefined;
  /** False if a server may continue in another file after lines that were not read. */
  readonly isGapless: boolean;
}

/** Each server's lines are read separately, from a file that stays open. */
const maxServers = 200;

/**
 * @param onEvent called with the number of events so far, so that it can throw at a deadline
 * @param known the errors of an earlier reading, which finds a gap in the sequence numbers only at its end
 * @throws InputError if there are no valid events, or at a limit
 */
export async function surveyRun(
  opened: readonly OpenedSource[],
  readStep: (event: TraceEvent) => Step,
  firstIndex: number,
  onEvent: (events: number) => void,
  known: readonly InputError[] = [],
): Promise<Survey> {
  const servers = new Map<string, Part[]>();
  const roster = new Roster(firstIndex);
  const configurations = new Map<number, { readonly voters: readonly string[]; readonly place: Place }>();
  const found = {
    events: 0,
    emptyFiles: [] as string[],
    hasClocks: false,
    hasTimestamps: false,
    isFullyTimed: true,
  };
  let noEvents: InputError | undefined;
  const errors = new Map<ObservedSource, InputError>();
  const numbering = new Numbering();
  for (const { source, stream } of opened) {
    const offset = found.events;
    try {
      for await (const event of stream.events) {
        const { file, line } = event.place;
        for (const error of known) if (error.place.file === file && error.place.line === line) throw error;
        const step: AnyStep = readStep(event);
        numbering.add(event, source);
        const { server, voters, index = 0 } = step;
        const parts = servers.getOrInsertComputed(server, () => []);
        if (servers.size > maxServers)
          throw new InputError('limit', `a run can have at most ${maxServers} servers.`, event.place);
        if (parts.at(-1)?.source !== source) parts.push({ source, offset, first: event, count: 0 });
        (parts.at(-1) as Part).count += 1;
        roster.add(step);
        if (voters !== undefined)
          configurations.getOrInsertComputed(index, () => ({ voters, place: event.place }));
        found.events += 1;
        found.hasClocks ||= event.clock !== undefined;
        found.hasTimestamps ||= event.start !== undefined;
        found.isFullyTimed &&= event.start !== undefined;
        onEvent(found.events);
      }
    } catch (error) {
      if (!(error instanceof InputError) || error.code === 'limit') throw error;
      if (isSilentLog(error)) noEvents ??= error;
      else errors.set(source, error);
    }
    // A process that only relays vector clocks is not a server.
    const isRelay = (stream.header.loggedClocks?.size ?? 0) > 0;
    if (found.events === offset && !isRelay && !errors.has(source)) found.emptyFiles.push(source.file);
  }
  const [malformed] = [...known, ...errors.values()];
  if (found.events === 0)
    throw malformed ?? noEvents ?? new InputError('no-events', 'the logs have no events.');
  const gap = numbering.gap();
  if (gap !== undefined) {
    const reopened: OpenedSource[] = [];
    for (const { source, stream } of opened)
      reopened.push({
        source,
        stream: found.emptyFiles.includes(source.file) ? stream : await source.open(),
      });
    return surveyRun(reopened, readStep, firstIndex, onEvent, [...known, ...errors.values(), gap]);
  }
  for (const [server, parts] of servers) sortParts(server, parts);
  const isGapless = errors.keys().every((source) => endsItsServers(source, servers));
  const { truncatedProcess } = numbering;
  return { ...found, truncatedProcess, servers, roster, configurations, malformed, isGapless };
}

/** A file without valid events could be the first of any server. */
function endsItsServers(file: ObservedSource, servers: Survey['servers']): boolean {
  const writers = [...servers.values()].filter((parts) => parts.some(({ source }) => source === file));
  return writers.length > 0 && writers.every((parts) => parts.at(-1)?.source === file);
}

/** Checks the optional sequence numbers and clocks, across files. */
class Numbering {
  readonly #checker = createSequenceChecker('interval');
  readonly #last = new Map<string, { readonly source: ObservedSource; readonly seq: number }>();
  /** For each process, its highest clock entry on its own lines and on any line. */
  readonly #own = new Map<string, number>();
  readonly #seen = new Map<string, number>();

  add({ process: name, seq, clock, place }: TraceEvent, source: ObservedSource): void {
    const process = name ?? source.file;
    for (const [other, count] of clock ?? []) {
      for (const counts of other === process ? [this.#own, this.#seen] : [this.#seen])
        counts.set(other, Math.max(count, counts.get(other) ?? 0));
    }
    if (seq === undefined) return;
    const last = this.#last.get(process);
    if (last?.source === source && seq < last.seq)
      throw new InputError(
        'trace-seq',
        `seq: ${seq} follows ${last.seq}. Sort the lines of each server.`,
        place,
      );
    this.#last.set(process, { source, seq });
    this.#checker.add({ process, seq, clock, place });
  }

  /** The error at a line that follows a missing sequence number. */
  gap(): InputError | undefined {
    try {
      return void this.#checker.finish();
    } catch (error) {
      if (error instanceof InputError) return error;
      throw error;
    }
  }

  get truncatedProcess(): string | undefined {
    return [...this.#seen].find(([process, count]) => count > (this.#own.get(process) ?? 0))?.[0];
  }
}

/** Orders the files of a server that has several, by the timestamps or sequence numbers of their first lines. */
function sortParts(server: string, parts: Part[]): void {
  const field = (['start', 'seq'] as const).find(
    (name) => new Set(parts.flatMap(({ first }) => first[name] ?? [])).size === parts.length,
  );
  if (field !== undefined) parts.sort((a, b) => (a.first[field] as number) - (b.first[field] as number));
  else if (parts.length > 1) {
    const message = `${server} also has lines in ${parts[0]?.source.file}, and nothing shows which come first. Let a restarted server append to its file, give a client with its own file its own name, and validate separate runs without --together.`;
    throw new InputError('together', message, parts[1]?.first.place);
  }
}

/** @throws InputError if the trace does not show the initial voters */
export function inferVoters(survey: Survey, file: string): readonly string[] {
  if (survey.malformed !== undefined) return likelyVoters(survey.roster);
  const configured = configuredVoters(survey.roster, file);
  if (configured !== undefined) return configured;
  const { replicas, candidates } = survey.roster;
  const names = [...new Set([...replicas, ...candidates])].toSorted();
  if (replicas.size <= 1)
    askForVoters(
      `only ${serverList([...survey.servers.keys()])} has lines. Pass the files of all servers with --together, unless there are no others`,
      file,
    );
  if (survey.emptyFiles.length > names.length - replicas.size)
    askForVoters('the file has no events, so its server is unknown', survey.emptyFiles[0]);
  return names;
}
