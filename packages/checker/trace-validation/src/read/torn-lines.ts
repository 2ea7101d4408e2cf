import { findJsonSyntaxError, JsonScanner } from '@synod/tla/internal';

const eventStart = /\{\s*"(?:action|params|process|seq|clock|start|end|meta)"/g;
const kitActions = new Set(['Request', 'Promise', 'PromiseAll', 'Propose', 'Accept', 'Decide', 'Configure']);
/** Each possible start of an event costs a scan of the line. */
const maxStarts = 1000;
const maxFragmentLength = 300;

/** The complete events in a line of ObservedPaxos that crashes have torn. Undefined for any other line. */
export function eventsOfTornLine(line: string): readonly string[] | undefined {
  const starts = [...line.matchAll(eventStart)];
  if (starts.length > maxStarts) return undefined;
  const events = starts.flatMap(({ index }) => eventAt(line, index) ?? []);
  const rest = events.reduceRight((text, { from, to }) => text.slice(0, from) + text.slice(to), line);
  return isTorn(rest.trim()) ? events.map(({ from, to }) => line.slice(from, to)) : undefined;
}

/** The start of the incomplete event in a torn line. Empty if the line may have several. */
export function fragmentOfTornLine(line: string): string {
  const [text = '', ...others] = (eventsOfTornLine(line) ?? [])
    .reduce((rest, event) => rest.replace(event, '\n'), line)
    .trim()
    .split('\n');
  const isSingle = others.length === 0 && text.slice(1).search(eventStart) < 0;
  return isSingle && findJsonSyntaxError(text)?.cut === true ? text.slice(0, maxFragmentLength) : '';
}

/** Whether a torn line has a complete event that is not read, because it looks like a nested value. */
export function hidesEvent(line: string, isRestarted: boolean): boolean {
  const events = [...line.matchAll(eventStart)].filter(({ index }) => eventAt(line, index, /^/));
  return events.length > (isRestarted ? (eventsOfTornLine(line) ?? []).length : 0);
}

/** A nested value may have an "action" too, but hardly one of the kit's, and a comma or bracket follows it. */
function eventAt(
  line: string,
  from: number,
  next: RegExp = /^\s*(?:\{|$)/,
): { from: number; to: number } | undefined {
  const end = new JsonScanner().scan(line, from);
  if (end.type !== 'end' || !next.test(line.slice(end.at))) return undefined;
  const json = JSON.parse(line.slice(from, end.at)) as { action: string };
  return kitActions.has(json.action) && 'params' in json ? { from, to: end.at } : undefined;
}

/** Whether a text consists of the beginnings of objects. */
function isTorn(text: string, tears = 1): boolean {
  const error = findJsonSyntaxError(text);
  if (error === undefined || !text.startsWith('{') || tears > maxStarts) return false;
  // After a tear inside a string, the error shows only after the next object's brace.
  const braces = [text.indexOf('{', error.at), text.lastIndexOf('{', error.at)];
  const next = braces.find((at) => at > 0 && findJsonSyntaxError(text.slice(0, at))?.cut === true);
  return error.cut || (next !== undefined && isTorn(text.slice(next), tears + 1));
}
