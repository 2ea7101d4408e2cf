// The log files of container runtimes: CRI (containerd and CRI-O, under Kubernetes) and Docker's json-file driver.

import type { Json } from '@synod/tla';
import { concatBytes, encodeText } from '@synod/tla/internal';
import type { Line } from '../read/split-lines.js';
import { decodeBytes, lostCharacter } from './characters.js';
import type { Envelope, Fields } from './envelope.js';
import type { LineFormat } from './formats.js';
import { endsInsideMessage, type Message, type PartOf } from './partial-lines.js';
import { oneOf, type Reading, stored, Unreadable } from './unreadable.js';

/** A timestamp, the stream, and tags separated by colons. The first tag is P for a partial line, or F. */
const criPrefix = /^\ufeff?(\d{4}-\d\d-\d\dT\S+) (stdout|stderr) ([PF])(?::\S*)?(?: |\r?$)/;

export const criFormat: LineFormat = {
  name: 'in the CRI log format',
  parse(text) {
    const [prefix, time = '', stream = ''] = criPrefix.exec(text) ?? [];
    // The runtime writes nothing else, so any other line is a damaged one.
    if (prefix === undefined) return { corruption: 'expected a timestamp, the stream, and P or F' };
    return { json: { time, stream, log: text.slice(prefix.length).replace(/\r+$/, '') } };
  },
};

/** Returns undefined if the line is not in the CRI format. */
export function criPart({ text }: Line): PartOf | undefined {
  const [, , stream, tag] = criPrefix.exec(text) ?? [];
  return stream === undefined ? undefined : { stream, isLast: tag === 'F' };
}

/** Joins CRI lines into the line that the runtime would have written if it had not split the message. */
export function joinCriLines(parts: Message<Line>['parts']): Line {
  const [first] = parts;
  if (parts.length === 1 && first.bytes === undefined) return first;
  // The runtime splits bytes, so a character may start in one line and end in the next.
  const contents = parts.map(({ text, bytes = encodeText(text) }) => {
    const content = bytes.subarray(encodeText(criPrefix.exec(text)?.[0] ?? '').length);
    return content.at(-1) === 13 ? content.subarray(0, -1) : content;
  });
  const [, time, stream] = criPrefix.exec(first.text) ?? [];
  const text = `${time} ${stream} F ${decodeBytes(concatBytes(contents))}`;
  return { text, place: first.place, isUnterminated: (parts.at(-1) as Line).isUnterminated };
}

/** Docker and containerd split a message after this many bytes. */
const partBytes = 16 * 1024;

const timestampPrefix = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}(?:Z|[+-]\d\d:\d\d) /;

/** `docker logs --timestamps` prefixes each part of a split message, and so puts timestamps in the middle of a line. */
export function withoutInnerTimestamps(line: Line): Line {
  const length = line.text.length * 3 > partBytes ? timestampPrefix.exec(line.text)?.[0].length : undefined;
  if (length === undefined) return line;
  let rest = line.bytes ?? encodeText(line.text);
  const parts = [rest.subarray(0, length)];
  do {
    parts.push(rest.subarray(length, length + partBytes));
    rest = rest.subarray(length + partBytes);
  } while (timestampPrefix.test(decodeBytes(rest.subarray(0, length))));
  if (parts.length === 2) return line;
  const text = decodeBytes(concatBytes([...parts, rest]));
  return { text, place: line.place, isUnterminated: line.isUnterminated };
}

/**
 * Reads the entries of Docker's json-file driver, in which only the last part of a message ends in a newline.
 *
 * @param isDeclared whether the mapping names the format. Otherwise the log may come from a collector, which writes the
 * same fields, but joins the parts and removes the newlines
 */
export function dockerEnvelope(isDeclared: boolean): Envelope {
  let hasNewlines: boolean | undefined = isDeclared ? true : undefined;
  /** The last message of each stream, while the log seems to have no newlines. */
  const unterminated = new Map<string, string>();
  return {
    name: "an entry of Docker's json-file driver",
    recognizes: ({ log, stream }) => log !== undefined && (stream === 'stdout' || stream === 'stderr'),
    part({ log, stream }) {
      if (typeof log !== 'string') return { stream: stream as string, isLast: true };
      if (log.endsWith('\n')) hasNewlines = true;
      hasNewlines ??= log.length <= partBytes && isFull(log);
      return { stream: stream as string, isLast: !hasNewlines || log.endsWith('\n') };
    },
    join({ parts, problem }) {
      const [first] = parts;
      const { log, stream } = first as { readonly log: Json; readonly stream: string };
      if (typeof log !== 'string') {
        const isInvalid = isDeclared && !(log instanceof Unreadable);
        return isInvalid ? { ...first, log: stored(new Unreadable('log is not a string')) } : first;
      }
      // A short part at the end is the last output of a program that wrote no newline.
      const isLastOutput = problem === endsInsideMessage && !isDeclared && parts.length === 1 && !isFull(log);
      if (problem !== undefined && !isLastOutput)
        return { ...first, log: stored(new Unreadable(problem, { isPresent: true })) };
      const earlier = unterminated.get(stream);
      if (log.endsWith('\n')) unterminated.delete(stream);
      else if (parts.length === 1) unterminated.set(stream, log);
      const message =
        earlier !== undefined && log.endsWith('\n')
          ? oneOf([log, earlier + log], unclearSplit)
          : joinDockerParts(parts, isDeclared);
      return message === log ? first : { ...first, log: stored(message) };
    },
  };
}

const unclearSplit =
  'a Docker entry has no newline but is shorter than 16 KiB, so it is unclear whether the next entry continues it';

function isFull(part: string): boolean {
  return encodeText(part).length >= partBytes;
}

function joinDockerParts(parts: readonly Fields[], dropsNewline: boolean): Reading {
  const texts = parts.map(({ log }) => log);
  if (!texts.every((text) => typeof text === 'string'))
    return new Unreadable('a part of a split message is not a string', { isPresent: true });
  // Docker replaces each byte of a character that it splits.
  const isBroken = (i: number): boolean =>
    texts[i]?.endsWith('\ufffd') === true && texts[i + 1]?.[0] === '\ufffd';
  const pieces = texts.map((text, i) => {
    const rest = isBroken(i - 1) ? text.replace(/^\ufffd{1,3}/, '') : text;
    if (isBroken(i)) return rest.replace(/\ufffd{1,3}$/, lostCharacter);
    return dropsNewline && i === texts.length - 1 ? rest.replace(/\r?\n$/, '') : rest;
  });
  // A container that stopped in the middle of a line, and was restarted, leaves a short part with an earlier time.
  const isUnclear = texts
    .slice(0, -1)
    .some((text, i) => parts[i]?.['time'] !== parts[i + 1]?.['time'] && !isFull(text));
  return isUnclear ? oneOf([pieces.join(''), ...pieces], unclearSplit) : pieces.join('');
}
