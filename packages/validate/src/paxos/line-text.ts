import { type Line, signatures } from './lines.js';

const maxValueLength = 120;

/** A long value keeps both ends, where two commands usually differ. */
export function valueText({ value }: Line): string {
  const half = maxValueLength / 2;
  return value.length <= maxValueLength ? value : `${value.slice(0, half)}...${value.slice(-half)}`;
}

export function placeText({ event: { place } }: Line): string {
  return `${place.file}:${place.line}`;
}

export function slotText({ slot }: Line): string {
  return slot === undefined ? '' : ` for slot ${slot}`;
}

/** `Accept(node-1, [2,"node-3"], "red")` */
export function callText(line: Line): string {
  const texts = { ...line, ballot: line.ballot.text, value: valueText(line) };
  return `${line.action}(${signatures[line.action].flatMap((name) => texts[name] ?? []).join(', ')})`;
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
  };
  return `${line.node} ${predicates[line.action]}${slotText(line)}`;
}
