// Calls an adapter with the values that it expects, within the time limit.
import type { Label } from '@synod/spec';
import {
  type Deadline,
  type LabelledStates,
  type NativeEvent,
  namedValues,
  nativeEvents,
  once,
  type StateSpace,
  ValueLayout,
} from '@synod/state-space/internal';
import { paramsJson, stateJson } from '../behaviour/to-trace.js';
import type { Awaitable, SnapshotAdapter, UntypedAdapter } from './adapter.js';
import type { Requests } from './labels.js';
import { callInTime } from './time-limit.js';

/** An adapter, in terms of the model's states and labels. Each call gets new objects, which it may keep or change. */
export interface Connection {
  reset(start: number): Promise<void>;
  /** @param expected undefined for a disabled step */
  step(label: Label, expected: number | undefined): Promise<boolean | void>;
  observe(): Promise<unknown>;
  snapshot(): Promise<unknown>;
  /** A step as a reducer would receive it. */
  eventOf(label: Label): NativeEvent;
  /** The longest time that a successful call has taken. */
  slowestMs(): number;
  /** The number of calls that have succeeded. */
  answers(): number;
}

export function connect(
  adapter: UntypedAdapter,
  space: StateSpace,
  { labels, states }: Requests,
  expired: Deadline | undefined,
): Connection {
  const eventOf = eventWriter(space, labels);
  const isNative = adapter.nativeValues === true;
  const stateOf = isNative ? stateWriter(space, states()) : (state: number) => stateJson(space, state);
  const paramsOf = (label: Label): object => {
    if (!isNative) return paramsJson(space, label);
    const { type: _, ...params } = eventOf(label);
    return params;
  };
  let slowestMs = 0;
  let answers = 0;
  const timed = async <T>(name: string, call: () => Awaitable<T>): Promise<T> => {
    const start = performance.now();
    const result = await callInTime(expired, name, call);
    slowestMs = Math.max(slowestMs, performance.now() - start);
    answers += 1;
    return result;
  };
  return {
    eventOf,
    slowestMs: () => slowestMs,
    answers: () => answers,
    reset: (start) => timed('reset', () => adapter.reset(stateOf(start))),
    step: (label, expected) =>
      timed(label.key, () =>
        adapter.step(label.action, paramsOf(label), expected === undefined ? undefined : stateOf(expected)),
      ),
    observe: () => timed('observe', () => adapter.observe()),
    snapshot: () => timed('snapshot', () => (adapter as SnapshotAdapter).snapshot()),
  };
}

/** The form of a value depends on all the others in its position, so the layout must know them first. */
function eventWriter(space: StateSpace, labels: readonly Label[]): (label: Label) => NativeEvent {
  const formalsOf = (action: string): readonly string[] | undefined => space.actions.get(action)?.formals;
  const layoutOfAll = once(() => {
    const layout = new ValueLayout();
    nativeEvents(labels, formalsOf, layout);
    return layout;
  });
  return (label) => nativeEvents([label], formalsOf, layoutOfAll())[0] as NativeEvent;
}

function stateWriter(space: StateSpace, known: LabelledStates): (state: number) => unknown {
  const layout = new ValueLayout();
  for (let state = 0; state < known.size; state++)
    layout.add(namedValues(known.variables, known.values(state)));
  return (state) => {
    const values = namedValues(space.variables, space.values(state));
    // The known states of an unbounded model are only a sample.
    layout.add(values);
    return layout.toNative(values);
  };
}
