import type { Random } from '../../../tla/fuzz/random.js';
import type { Draft, DraftEvent } from './draft.js';

/** Mutations of the order of events. Clocks, times and `seq` are regenerated from the new order. */
export const orderMutations = [
  'drop',
  'swap',
  'swap neighbours',
  'swap the payloads of two events',
  'duplicate',
  'change the process',
  'add a dependency',
  'remove the dependencies',
  'move after a later event',
] as const;

/** Mutates the order of a trace's events. Returns undefined if the mutation does not apply. */
export function mutateOrder(
  type: (typeof orderMutations)[number],
  draft: Draft,
  random: Random,
): Draft | undefined {
  const { events, order } = draft;
  const index = random.below(events.length);
  const event = events[index] as DraftEvent;
  switch (type) {
    case 'drop':
      return events.length < 2 ? undefined : { ...draft, events: events.toSpliced(index, 1) };
    case 'swap':
      return swapped(draft, index, random.below(events.length));
    case 'swap neighbours':
      return index === 0 ? undefined : swapped(draft, index - 1, index);
    case 'swap the payloads of two events': {
      const to = random.below(events.length);
      const other = events[to] as DraftEvent;
      if (to === index) return undefined;
      const exchanged = events.with(index, { ...event, payload: other.payload });
      return { ...draft, events: exchanged.with(to, { ...other, payload: event.payload }) };
    }
    case 'duplicate': {
      const id = Math.max(...events.map((item) => item.id)) + 1;
      const to = index + 1 + random.below(events.length - index);
      return { ...draft, events: events.toSpliced(to, 0, { ...event, id }) };
    }
    case 'change the process': {
      const process = random.pick([...events.map((item) => item.process), 'new']);
      if (order === 'total' || process === event.process) return undefined;
      return { ...draft, events: events.with(index, { ...event, process }) };
    }
    case 'add a dependency':
    case 'remove the dependencies': {
      if (order === 'total' || index === 0) return undefined;
      const earlierIds = events.slice(0, index).map(({ id }) => id);
      const changed: Partial<DraftEvent> =
        type === 'add a dependency'
          ? { dependsOn: [...event.dependsOn, random.pick(earlierIds)], slack: [0, event.slack[1]] }
          : { dependsOn: [], slack: [event.slack[0] + 30, event.slack[1] + 30] };
      return { ...draft, events: events.with(index, { ...event, ...changed }) };
    }
    case 'move after a later event': {
      const to = index + 1 + random.below(events.length - index);
      const other = events[to];
      if (order === 'total' || other === undefined) return undefined;
      const later = { ...event, dependsOn: [other.id], slack: [0, event.slack[1]] as const };
      const earlier = { ...other, slack: [other.slack[0], 0] as const };
      return {
        ...draft,
        events: events
          .with(to, earlier)
          .toSpliced(to + 1, 0, later)
          .toSpliced(index, 1),
      };
    }
  }
}

/** Swaps two events. Each keeps only the dependencies that still precede it. */
function swapped(draft: Draft, i: number, j: number): Draft | undefined {
  if (i === j) return undefined;
  const { events } = draft;
  const [left, right] = [events[i] as DraftEvent, events[j] as DraftEvent];
  return { ...draft, events: events.with(i, right).with(j, left) };
}
