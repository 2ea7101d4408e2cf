import type { LogLine } from '../transport/logging.js';

/**
 * A line of a node's server log. It extends a transport's log line with the level `debug`, at which every
 * protocol step is logged.
 */
export interface NodeLogLine extends Omit<LogLine, 'level'> {
  readonly level: LogLine['level'] | 'debug';
  /** A human-readable description of the event. */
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
 * Writes a node's log as JSON lines to standard error, using pino. Lines are written synchronously, so that a crash
 * loses none, unless standard error is congested. In that case they are buffered up to a limit, and then dropped.
 *
 * @param level the lowest level to write
 */
export async function pinoLog(node: string, level: LogLevel): Promise<NodeLog> {
  // Pino is slow to load, so it is imported only when needed.
  if (level === 'silent') return () => {};
  const { default: pino } = await import('pino');
  const options = { level, base: { node }, timestamp: pino.stdTimeFunctions.isoTime };
  const logger: Logger = pino.pino(options, { write: (line) => void process.stderr.write(line) });
  return dropWhenCongested(level, ({ level: lineLevel, event, fields, message }) => {
    // Field names must be unique: `node` names the node that writes the log, so any other node is logged as `peer`.
    const { node: peer, ...rest } = fields;
    const context = peer === undefined || peer === node ? rest : { peer, ...rest };
    logger[lineLevel]({ event, ...context }, message ?? event);
  });
}

/** The maximum number of bytes buffered for a slow reader of standard error. */
const maxPendingBytes = 1_048_576;

/**
 * Drops lines while standard error is congested, and ignores its errors, because a stalled log collector or a full log
 * disk must not stop a node or fill its memory. The number of dropped lines is logged afterwards.
 */
function dropWhenCongested(level: LogLevel, write: NodeLog): NodeLog {
  const { stderr } = process;
  stderr.off('error', ignore).on('error', ignore);
  let dropped = 0;
  return (line) => {
    if (levels.indexOf(line.level) < levels.indexOf(level)) return;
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
 * Text formats for the events that carry no message. They are defined here and not at the call sites, because the `msg`
 * of a JSON line is the event name, and programs parse it.
 */
const eventFormats: Readonly<Record<string, (id: string, fields: Fields) => string>> = {
  listening: (id, { address }) => `${id} is listening on ${address}`,
  connected: (id, { node }) => `${id} connected to ${node}`,
  disconnected: (id, { node, detail }) => `${id} lost its connection to ${node}: ${detail}`,
  unreachable: (id, { node, remote, detail }) => `${id} cannot reach ${node} at ${remote}: ${detail}`,
  refused: (id, { node, remote = 'an unknown address', detail }) =>
    `${id} rejected a connection from ${node === undefined ? remote : `${node} at ${remote}`}: ${detail}`,
  'refused-by-other': (id, { node, detail }) => `${node} rejected a connection from ${id}: ${detail}`,
  'cannot-accept': (id, { detail }) => `${id} failed to accept a connection: ${detail}`,
  'request-failed': (id, { detail }) => `${id} failed to handle a request: ${detail}`,
  malformed: (id, { node, detail }) => `${id} received a malformed message from ${node}: ${detail}`,
  'certificates-read': (id, { file }) => `${id} reloaded its certificate from ${file}`,
  'certificates-kept': (id, { detail }) => `${id} failed to reload its certificates: ${detail}`,
  'connections-closed': (id, { count }) =>
    `${id} closed ${count} of its connections, whose certificates are no longer trusted`,
  'root-ca-missing': (id, { detail }) => `the connections of ${id} may fail: ${detail}`,
  'no-certificates': (id) => `${id} has no certificates to reload`,
  'instance-failed': (id, { instance, detail }) => `${id} failed in instance ${instance}: ${detail}`,
  'trace-repaired': (id, { events }) =>
    `${id} repaired its trace by appending ${events} events that were lost in a crash`,
  'slow-traces': (id, { milliseconds }) => `${id} took ${milliseconds} ms to write its trace`,
  leader: (id, { leader, ballot }) =>
    leader === 'nobody' ? `${id} has no leader` : `${leader} is the leader in ballot ${ballot}`,
  'application-threw': (id, { index, detail }) =>
    `the state machine on ${id} threw an error at command ${index}: ${detail}`,
  different: (_, { detail }) => `replica states have diverged: ${detail}`,
  'different-results': (_, { detail }) => String(detail),
  'quarantine-ended': (_, { detail }) => `a quarantine has ended: ${detail}`,
  'machine-version': (id, { index, version }) =>
    `${id} switched to version ${version} of the state machine at index ${index}`,
  'check-ended': (id, { detail }) =>
    `${id} disabled the determinism check, which runs each command twice: ${detail}`,
};

/** Formats an event. An event with neither a format nor a message is printed as its name and fields. */
function formatEvent(id: string, { event, fields, message }: Omit<NodeLogLine, 'level'>): string {
  const { times = 1, ...rest } = fields;
  const formatted = Object.hasOwn(eventFormats, event) ? eventFormats[event]?.(id, rest) : undefined;
  const pairs = Object.entries(rest).map(([name, value]) => `${name} ${value}`);
  const text = formatted ?? message ?? [`${id}: ${event}`, ...pairs].join(', ');
  return Number(times) > 1 ? `${text} (${times} times so far)` : text;
}

const levelPrefixes: Readonly<Record<NodeLogLine['level'], string>> = {
  debug: '',
  info: '',
  warn: 'warning: ',
  error: 'error: ',
};

/** Formats a log line as text: time, severity and message. */
export function formatLogLine(id: string, line: NodeLogLine, time: Date = new Date()): string {
  // The Swedish locale formats dates as 2026-04-05 10:23:05.
  return `${time.toLocaleString('sv')}  ${levelPrefixes[line.level]}${formatEvent(id, line)}`;
}

const levels: readonly LogLevel[] = ['debug', 'info', 'warn', 'error', 'silent'];

/**
 * Writes a node's log as text to standard error.
 *
 * @param level the lowest level to write
 */
export function textLog(id: string, level: LogLevel): NodeLog {
  return dropWhenCongested(level, (line) => console.error(formatLogLine(id, line)));
}
