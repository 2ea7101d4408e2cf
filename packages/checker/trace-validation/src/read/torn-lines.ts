import { findJsonSyntaxError, JsonScanner } from '@synod/tla';

const eventStart = /\{\s*"(?:action|params|process|seq|clock|start|end|meta)"/g;
const kitActions = new Set(['Request', 'Promise', 'PromiseAll', 'Propose', 'Accept', 'Decide', 'Configure']);
/** Each possible start of an event costs a scan of the line. */
const maxStarts = 1000;

/** The complete events in a line of ObservedPaxos that crashes have torn. Undefined for any other line. */
export function eventsOfTornLine(line: string): readonly string[] | undefined {
  const starts = [...line.matchAll(eventStart)];
  if (starts.length > maxStarts) return undefined;
  const events = starts.flatMap(({ index }) => eventAt(line, index) ?? []);
  const rest = events.reduceRight((text, { from, to }) => text.slice(0, from) + text.slice(to), line);
  return isTorn(rest.trim()) ? events.map(({ from, to }) => line.slice(from, to)) : undefined;
}

/** A nested value may have an "action" too, but hardly one of the kit's, and a comma or bracket follows it. */
function eventAt(line: string, from: number): { from: number; to: number } | undefined {
  const end = new JsonScanner().scan(line, from);
  if (end.type !== 'end' || !/^\s*(?:\{|$)/.test(line.slice(end.at))) return undefined;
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
