import { crc32 } from 'node:zlib';
import { type Line, signatures } from './lines.js';

const maxValueLength = 120;

/** A long value gets a checksum, because two batches may differ only in the omitted part. */
export function valueText({ value }: Pick<Line, 'value'>): string {
  if (value.length <= maxValueLength) return value;
  return `${value.slice(0, maxValueLength - 20)}... (CRC ${crc32(value).toString(16)})`;
}

export function placeText({ logged }: Line): string {
  return `${logged.file}:${logged.line}`;
}

export function slotText({ action, slot, group }: Line): string {
  const preposition = action === 'Configure' ? 'from' : 'for';
  return `${slot === undefined ? '' : ` ${preposition} slot ${slot}`}${group === undefined ? '' : ` in group ${group}`}`;
}

/** `Accept(node-1, [2,"node-3"], "red")` */
export function callText(line: Line): string {
  const { node, slot, group, ballot } = line;
  const texts = {
    node,
    slot,
    group: `group = ${group}`,
    ballot: ballot.text,
    value: valueText(line),
    acceptors: valueText(line),
  };
  const names = [...signatures[line.action], ...(group === undefined ? [] : (['group'] as const))];
  const { from, to } = (line.action === 'PromiseAll' ? line.report : undefined) ?? {};
  const range = Object.entries({ from, to }).flatMap(([name, bound]) =>
    Number.isFinite(bound) ? `${name} = ${bound}` : [],
  );
  return `${line.action}(${[...names.flatMap((name) => texts[name] ?? []), ...range].join(', ')})`;
}

/** `node-1 votes for "red" in ballot 2` */
export function sentence(line: Line): string {
  const [value, ballot] = [valueText(line), `ballot ${line.ballot.text}`];
  const predicates = {
    Request: `requests ${value}`,
    Promise: `promises ${ballot}`,
    PromiseAll: `promises ${ballot} for all slots`,
    Propose: `proposes ${value} in ${ballot}`,
    Accept: `votes for ${value} in ${ballot}`,
    Decide: `decides ${value}`,
    Configure: `uses the acceptors ${value}`,
  };
  return `${line.node} ${predicates[line.action]}${slotText(line)}`;
}
