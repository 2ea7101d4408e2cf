// The output of `journalctl -o json`; see journalctl(1) and systemd.journal-fields(7).

import { isArray } from '@synod/state-space/core/internal';
import type { Json } from '@synod/tla';
import { concatBytes, encodeText } from '@synod/tla/internal';
import { bytesOf, decodeBytes } from './characters.js';
import type { Envelope, Fields } from './envelope.js';
import type { Message, PartOf } from './partial-lines.js';
import type { Rule } from './rule.js';
import { type Reading, repeatedReason, Unreadable } from './unreadable.js';

/** The MESSAGE_ID of journald's notice that its rate limit dropped messages. */
const droppedMessagesId = 'a596d6fe7bfa4994828e72309e95d61e';

/** Whether a rule is meant to ignore that notice, as opposed to matching it by chance. */
export function ignoresNotice({ ignore, gap, conditions }: Rule): boolean {
  const readsNotice = conditions.some(
    ({ path }) => path.steps[0] === 'MESSAGE_ID' || path.steps[0] === 'N_DROPPED',
  );
  return ignore && gap !== true && readsNotice;
}

/** @param isDeclared whether the mapping names the format */
export function journalEnvelope(isDeclared: boolean): Envelope {
  return {
    name: 'a journal entry',
    recognizes: (entry) => entry['MESSAGE'] !== undefined || hasJournalFields(entry),
    part: journalPart,
    join(message) {
      const [first] = message.parts;
      // In another log that has a MESSAGE, null and arrays in the other fields have their usual meaning.
      const isJournal = isDeclared || hasJournalFields(first);
      const fields = Object.entries(first).map(([name, value]) => [
        name,
        isJournal || name === 'MESSAGE' ? readField(name, value) : value,
      ]);
      const joined = joinMessage(message);
      if (joined !== undefined) fields.push(['MESSAGE', joined]);
      return Object.fromEntries(fields) as Fields;
    },
    gap({ MESSAGE_ID: id, MESSAGE: message, N_DROPPED: dropped }) {
      const [notice, number, unit] =
        (typeof message === 'string' ? /^Suppressed (\d+) messages from (\S+)$/.exec(message) : null) ?? [];
      if (id !== droppedMessagesId && notice === undefined) return undefined;
      const count = number ?? (typeof dropped === 'string' ? dropped : 'some');
      return `${count} messages${unit === undefined ? '' : ` of ${unit}`} are missing, because journald's rate limit dropped them`;
    },
  };
}

/**
 * Recognizes the losses that journalctl's text output shows.
 *
 * @returns the equivalent entry of the JSON output, or undefined for any other line
 */
export function lossInText(text: string): Fields | Unreadable | undefined {
  if (text.includes(' blob data]') && /(?:^|: )\[[\d.]+[BKM] blob data\]\r?$/.test(text))
    return new Unreadable('journalctl omitted a message with unprintable characters; run "journalctl --all"');
  if (!text.includes('Suppressed ')) return undefined;
  const [, message, count = ''] =
    /(?:^|journald?\[\d+\]: )(Suppressed (\d+) messages from \S+)\r?$/.exec(text) ?? [];
  return message === undefined
    ? undefined
    : { MESSAGE: message, MESSAGE_ID: droppedMessagesId, N_DROPPED: count };
}

/** Only journald may write a field that starts with an underscore. */
function hasJournalFields(entry: Fields): boolean {
  if (entry['__CURSOR'] !== undefined || entry['__REALTIME_TIMESTAMP'] !== undefined) return true;
  let hasTrustedField = false;
  for (const name in entry) {
    if (!/^[A-Z\d_]+$/.test(name)) return false;
    hasTrustedField ||= name.startsWith('_');
  }
  return hasTrustedField;
}

function readField(name: string, value: Json): Reading {
  if (value === null) {
    const reason = `${name} is null, which is how journalctl omits a field of more than 4096 bytes; run "journalctl --all"`;
    return new Unreadable(reason, { isPresent: true });
  }
  if (!isArray(value)) return value;
  const bytes = bytesOf(value);
  if (bytes !== undefined) return decodeBytes(bytes);
  const candidates = value.map((element) =>
    element === null || bytesOf(element) ? readField(name, element) : element,
  );
  return new Unreadable(repeatedReason(name), { candidates, isList: true });
}

/** journald splits a line at LineMax, and the journald drivers of Docker and Podman split it before that. */
function journalPart(entry: Fields): PartOf | undefined {
  if (entry['MESSAGE_ID'] === droppedMessagesId) return undefined;
  const isPartial =
    entry['_LINE_BREAK'] === 'line-max' ||
    (entry['CONTAINER_PARTIAL_LAST'] === undefined
      ? entry['CONTAINER_PARTIAL_MESSAGE'] === 'true'
      : entry['CONTAINER_PARTIAL_LAST'] !== 'true');
  // A container's stdout and stderr differ in priority.
  const source = entry['CONTAINER_PARTIAL_ID'] ??
    entry['_STREAM_ID'] ?? [entry['CONTAINER_ID'], entry['PRIORITY'], entry['_SYSTEMD_UNIT'], entry['_PID']];
  return { stream: JSON.stringify(source), isLast: !isPartial };
}

/** Returns undefined if the message was not split. */
function joinMessage({ parts, problem }: Message<Fields>): Reading {
  const isMisnumbered = parts.some(
    ({ CONTAINER_PARTIAL_ORDINAL: ordinal }, i) => ordinal !== undefined && ordinal !== String(i + 1),
  );
  const missing = problem ?? (isMisnumbered ? 'a part of a split message is missing' : undefined);
  if (missing !== undefined) return new Unreadable(missing, { isPresent: true });
  if (parts.length === 1) return undefined;
  const contents: Uint8Array[] = [];
  for (const { MESSAGE: part = '' } of parts) {
    if (part === null) return readField('MESSAGE', part);
    const bytes = typeof part === 'string' ? encodeText(part) : bytesOf(part);
    if (bytes === undefined) return new Unreadable(repeatedReason('MESSAGE'), { isPresent: true });
    contents.push(bytes);
  }
  return decodeBytes(concatBytes(contents));
}
