import { inspect } from 'node:util';
import { thousands } from '@synod/tla/internal';
import type { LoggedEvent } from './events.js';
import type { Run, StoryEntry } from './run/run.js';
import type { Failure } from './search/failure.js';
import { tokenOf } from './search/token.js';

/** A longer story is shown without its ordinary choices, and then without the part after its start. */
const [maxLines, startLines] = [100, 10];

export function failureText({ title, story, details, run }: Failure): string {
  return [title, storyText(story), details.join('\n'), replayText(run)].filter(Boolean).join('\n\n');
}

export function runText(run: Run): string {
  return [storyText(run.story), replayText(run)].filter(Boolean).join('\n\n');
}

function replayText(run: Run): string {
  return `To run only this schedule, add the option { replay: '${tokenOf(run)}' }.`;
}

/** The numbered steps, each followed by its choices and events. `Idle` is shown only at the end. */
function storyText(story: readonly StoryEntry[]): string {
  const lines: string[] = [];
  let steps = 0;
  let repeated = { label: '', count: 0, line: -1 };
  for (const [index, entry] of story.entries()) {
    if ('chosen' in entry && entry.isOrdinary && story.length > maxLines / 2) continue;
    if ('job' in entry) {
      const { label, isTimer } = entry.job;
      if (isTimer && label === repeated.label && repeated.line === lines.length - 1) repeated.count += 1;
      else {
        repeated = { label, count: 1, line: lines.length };
        steps += 1;
      }
      const suffix =
        repeated.count > 1 ? `, ${thousands(repeated.count)} times` : overlapText(entry.microtasks);
      lines[repeated.line] = `${String(steps).padStart(3)}. ${label}${suffix}`;
    } else if ('chosen' in entry) lines.push(`       choose ${valueText(entry.chosen)}`);
    else if (entry.parsed.action !== 'Idle' || index === story.length - 1)
      lines.push(`       ${eventText(entry)}`);
  }
  const excess = lines.length - maxLines;
  if (excess > 1) lines.splice(startLines, excess, `     (${excess} more lines)`);
  return lines.length === 0 ? '' : ['schedule:', ...lines].join('\n');
}

function overlapText(microtasks: number | undefined): string {
  if (microtasks === undefined) return '';
  return microtasks === 0
    ? ', in the same turn'
    : `, ${microtasks} microtask${microtasks === 1 ? '' : 's'} later`;
}

function eventText({ line }: LoggedEvent): string {
  const { action, params, state } = JSON.parse(line) as { action: string; params?: object; state?: object };
  return [action, params && valueText(params), state && `-> ${valueText(state)}`].filter(Boolean).join(' ');
}

function valueText(value: unknown): string {
  return inspect(value, { breakLength: Infinity, compact: true, depth: 4 }).split('\n', 1)[0] as string;
}
