// Writes the messages of a program as loggers and logging systems do, for the metamorphic test.
import type { LogSource } from '../src/mapping/map-log.js';
import { fieldRules, textRules } from './lock.js';

/** One message of the program, and the ways in which it is written. */
export interface LoggedMessage {
  readonly msg: string;
  readonly client: string;
  readonly stream: 'stdout' | 'stderr';
  /** Text before the fields that matter. */
  readonly padding: string;
  readonly isColoured: boolean;
  /** A key that is written again, and whether with the same value. */
  readonly repeat: readonly ['msg' | 'client' | 'pad', boolean] | undefined;
  /** Whether the logging system loses the message, if it can do so and say so. */
  readonly isLost: boolean;
  /** Whether its last part comes after the next message, if that is on the other stream. */
  readonly isLate: boolean;
}

function pairs({
  msg,
  client,
  padding,
  isColoured,
  repeat,
}: LoggedMessage): readonly (readonly [string, string])[] {
  const fields = { pad: padding, msg: isColoured ? `\u001b[33m${msg}\u001b[0m` : msg, client };
  const again = repeat === undefined ? [] : [[repeat[0], repeat[1] ? fields[repeat[0]] : 'other'] as const];
  return [['level', 'info'], ...Object.entries(fields), ...again];
}

interface Logger {
  write(message: LoggedMessage): string;
  rules(path: string): readonly object[];
}

export const loggers: { readonly [format in 'json' | 'logfmt' | 'text']: Logger } = {
  json: {
    write: (message) =>
      `{${pairs(message)
        .map((pair) => pair.map((text) => JSON.stringify(text)).join(':'))
        .join(',')}}`,
    rules: fieldRules,
  },
  logfmt: {
    write: (message) =>
      pairs(message)
        .map(([key, value]) => `${key}=${JSON.stringify(value)}`)
        .join(' '),
    rules: fieldRules,
  },
  text: {
    write: ({ msg, client, padding, isColoured }) =>
      `${padding} ${isColoured ? `\u001b[1m${msg}\u001b[22m by \u001b[33m${client}\u001b[0m` : `${msg} by ${client}`}`,
    rules: (path) => textRules(`${path}.#text`),
  },
};

type Bytes = Uint8Array;

interface LoggingSystem {
  /** The mapping's fields and the path of the message: with the named format, and spelled out. */
  readonly mappings: readonly (readonly [object, string])[];
  /** The lines for a message, without their newlines. */
  write(text: string, message: LoggedMessage, index: number): readonly (string | Bytes)[];
}

const encode = (text: string): Bytes => new TextEncoder().encode(text);
const time = (index: number): string => `2026-03-02T09:14:07.${String(index).padStart(9, '0')}Z`;

function split<T>(text: string, size: number, write: (part: Buffer, isLast: boolean) => T): readonly T[] {
  const bytes = Buffer.from(text);
  const count = Math.floor(bytes.length / size) + 1;
  return Array.from({ length: count }, (_, i) =>
    write(bytes.subarray(i * size, (i + 1) * size), i === count - 1),
  );
}

export const systems: { readonly [name: string]: LoggingSystem } = {
  file: { mappings: [[{}, '$']], write: (text) => [text] },
  docker: {
    mappings: [
      [{ format: 'docker' }, '$.log'],
      [{}, '$.log'],
    ],
    write: (text, { stream }, index) =>
      split(text, 16_384, (part, isLast) =>
        JSON.stringify({ log: `${part.toString()}${isLast ? '\n' : ''}`, stream, time: time(index) }),
      ),
  },
  cri: {
    mappings: [
      [{ format: 'cri' }, '$.log'],
      [{ format: { pattern: '^\\S+ \\S+ [PF] (?<log>.*)$' } }, '$.log'],
    ],
    write: (text, { stream }, index) =>
      split(text, 8192, (part, isLast) =>
        Buffer.concat([encode(`${time(index)} ${stream} ${isLast ? 'F' : 'P'} `), part]),
      ),
  },
  journald: {
    mappings: [
      [{ format: 'journald' }, '$.MESSAGE'],
      [{}, '$.MESSAGE'],
    ],
    write(text, { stream, isLost }) {
      if (isLost && text.length < 4096)
        return ['{"_TRANSPORT":"driver","MESSAGE":"Suppressed 1 messages from lock.service"}'];
      return split(text, 8192, (part, isLast) => {
        const isText = !part.includes(27) && !part.toString().includes('\ufffd');
        const message = isLost && part.length > 4096 ? null : isText ? part.toString() : [...part];
        return JSON.stringify({
          _STREAM_ID: stream,
          MESSAGE: message,
          ...(!isLast && { _LINE_BREAK: 'line-max' }),
        });
      });
    },
  },
  otlp: {
    mappings: [
      [{ format: 'otlp' }, '$.#attributes.line'],
      [
        { split: '$.resourceLogs[*].scopeLogs[*].logRecords[*]' },
        "$.attributes[?@.key=='line'].value.stringValue",
      ],
    ],
    write(text, { isLost }, index) {
      const content = isLost
        ? { droppedAttributesCount: 1 }
        : { attributes: [{ key: 'line', value: { stringValue: text } }] };
      return [
        JSON.stringify({
          resourceLogs: [{ scopeLogs: [{ logRecords: [{ timeUnixNano: `${index + 1}`, ...content }] }] }],
        }),
      ];
    },
  },
};

/** @param rotation the fraction of the lines that are in a rotated file */
export function writeLog(
  messages: readonly LoggedMessage[],
  logger: Logger,
  system: LoggingSystem,
  rotation: number,
): LogSource {
  const lines: (string | Bytes)[] = [];
  let late: (string | Bytes)[] = [];
  for (const [index, message] of messages.entries()) {
    const parts = [...system.write(logger.write(message), message, index)];
    const canBeLate = parts.length > 1 || system === systems['otlp'];
    const delayed =
      canBeLate && message.isLate && messages[index + 1]?.stream !== message.stream ? parts.splice(-1) : [];
    lines.push(...parts, ...late);
    late = delayed;
  }
  const chunks = [...lines, ...late].map((line) => Buffer.concat([Buffer.from(line), encode('\n')]));
  const archive = { file: 'log.1', chunks: chunks.splice(0, Math.floor(rotation * chunks.length)) };
  return { file: 'log', chunks, archives: [archive] };
}
