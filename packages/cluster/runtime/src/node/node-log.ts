import type { LogLine } from '../transport/transport.js';

/**
 * A line of a node's log. It adds the level `debug`, for every step that the node takes, to the lines of a
 * transport.
 */
export interface NodeLogLine extends Omit<LogLine, 'level'> {
  readonly level: LogLine['level'] | 'debug';
  /** The event in plain words. */
  readonly message?: string;
}

export type NodeLog = (line: NodeLogLine) => void;

/** The part of a pino logger that is used here. */
interface Logger {
  child(bindings: object): Logger;
  debug(fields: object, message: string): void;
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  error(fields: object, message: string): void;
}

export type LogLevel = 'debug' | 'info' | 'warn' | 'error' | 'silent';

/**
 * Writes a node's log as lines of JSON on standard error, by pino. Lines are written at once, so that a crash
 * loses none, unless standard error is congested: see `lossy`.
 *
 * @param level the lowest level that is written
 */
export async function pinoLog(node: string, level: LogLevel): Promise<NodeLog> {
  // Pino takes time to load.
  if (level === 'silent') return () => {};
  const { default: pino } = await import('pino');
  const options = { level, base: { node }, timestamp: pino.stdTimeFunctions.isoTime };
  const logger: Logger = pino.pino(options, { write: (line) => void process.stderr.write(line) });
  return lossy(level, ({ level: at, event, fields, message }) => {
    // A line has each field once: `node` is the node that writes it, so another node goes into `peer`.
    const { node: peer, ...others } = fields;
    const about = peer === undefined || peer === node ? others : { peer, ...others };
    logger[at]({ event, ...about }, message ?? event);
  });
}

/** The bytes that may wait for a reader of standard error. */
const maxPendingBytes = 1_048_576;

/**
 * Drops lines while standard error is congested, and ignores its errors, because a stalled log collector or a full log
 * disk must not stop a node or fill its memory. The number of dropped lines is logged afterwards.
 */
function lossy(level: LogLevel, write: NodeLog): NodeLog {
  const { stderr } = process;
  stderr.off('error', ignore).on('error', ignore);
  let dropped = 0;
  return (line) => {
    if (order.indexOf(line.level) < order.indexOf(level)) return;
    if (stderr.writableLength > maxPendingBytes) {
      dropped += 1;
      return;
    }
    if (dropped > 0) {
      const message = `dropped ${dropped} log lines because standard error was not being read`;
      write({ level: 'error', event: 'log-dropped', fields: { lines: dropped }, message });
      dropped = 0;
    }
    write(line);
  };
}

function ignore(): void {}

type Fields = NodeLogLine['fields'];

/**
 * The events of a node, of a member of a log and of a service that have no message of their own, as sentences. They stand here
 * and not where they are logged: the `msg` of a JSON line is the name of the event, and programs read it.
 */
const sentences: Readonly<Record<string, (id: string, fields: Fields) => string>> = {
  listening: (id, { address }) => `${id} listens at ${address}`,
  connected: (id, { node }) => `${id} has a connection to ${node}`,
  disconnected: (id, { node, detail }) => `${id} has lost its connection to ${node}: ${detail}`,
  unreachable: (id, { node, remote, detail }) => `${id} cannot reach ${node} at ${remote}: ${detail}`,
  refused: (id, { node, remote = 'somebody', detail }) =>
    `${id} refuses a connection of ${node === undefined ? remote : `${node} at ${remote}`}: ${detail}`,
  'refused-by-other': (id, { node, detail }) => `${node} refuses a connection of ${id}: ${detail}`,
  'cannot-accept': (id, { detail }) => `${id} cannot accept a connection: ${detail}`,
  'request-failed': (id, { detail }) => `${id} could not answer a request: ${detail}`,
  malformed: (id, { node, detail }) => `${id} cannot read a message of ${node}: ${detail}`,
  'certificates-read': (id, { file }) => `${id} uses the new certificate in ${file}`,
  'certificates-kept': (id, { detail }) => `${id} cannot use its new certificates: ${detail}`,
  'instance-failed': (id, { instance, detail }) => `${id} has failed in the instance ${instance}: ${detail}`,
  'trace-repaired': (id, { events }) =>
    `${id} has added ${events} steps to its trace, which a crash had kept out`,
  'slow-traces': (id, { milliseconds }) => `${id} took ${milliseconds} ms to write its trace`,
  leader: (id, { leader, ballot }) =>
    leader === 'nobody' ? `${id} knows no leader` : `${leader} leads, since ballot ${ballot}`,
  'application-threw': (id, { index, detail }) =>
    `the application of ${id} has failed at command ${index}: ${detail}`,
  different: (_, { detail }) => `members have come to different states: ${detail}`,
  'check-ended': (id, { detail }) => `${id} runs each command only once from now on: ${detail}`,
};

/** An event as a sentence. One that nobody has put into words is named, with all that is known of it. */
function sentenceOf(id: string, { event, fields, message }: Omit<NodeLogLine, 'level'>): string {
  const { times = 1, ...others } = fields;
  const words = Object.hasOwn(sentences, event) ? sentences[event]?.(id, others) : undefined;
  const all = Object.entries(others).map(([name, value]) => `${name} ${value}`);
  const text = words ?? message ?? [`${id}: ${event}`, ...all].join(', ');
  return Number(times) > 1 ? `${text} (${times} times by now)` : text;
}

const marks: Readonly<Record<NodeLogLine['level'], string>> = {
  debug: '',
  info: '',
  warn: 'warning: ',
  error: 'error: ',
};

/** A line of the log for people: when, how bad it is, and what happened. */
export function logText(id: string, line: NodeLogLine, time: Date = new Date()): string {
  // Swedes write 2026-04-05 10:23:05.
  return `${time.toLocaleString('sv')}  ${marks[line.level]}${sentenceOf(id, line)}`;
}

const order: readonly LogLevel[] = ['debug', 'info', 'warn', 'error', 'silent'];

/**
 * Writes a node's log on standard error as sentences, for people.
 *
 * @param level the lowest level that is written
 */
export function textLog(id: string, level: LogLevel): NodeLog {
  return lossy(level, (line) => console.error(logText(id, line)));
}
