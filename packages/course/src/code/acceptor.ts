// Drives the learner's acceptor through a model of Paxos, as `synod drive` does. The adapter plays the network and the leaders.
import { driveBehaviours, generateBehaviours, type NativeAdapter } from '@synod/conformance';
import { modulesModel, type TraceReport } from '@synod/conformance/browser';
import { counted } from '@synod/tla/internal';
import { paxosFiles } from '../chapters/models.js';
import { filesOf } from '../content.js';
import { type ModelSource, Rejection } from '../exercise.js';
import { load } from '../model.js';
import { canonical, type Message, toTraceValue } from './plain.js';
import { frozen, type Program, type ProgramGrader, show } from './program.js';

/** Only a third ballot tells the last vote from the last promise. The second acceptor exposes a fixed name. */
export const acceptors = [
  { id: 'a1', ballots: [0, 1, 2] },
  { id: 'a2', ballots: [0] },
] as const;

export interface Setting {
  readonly id: string;
  readonly ballots: readonly number[];
}

const sourceOf = ({ id, ballots }: Setting): ModelSource => ({
  root: 'Deliveries',
  files: { ...paxosFiles, ...filesOf('models/Deliveries.tla') },
  cfg: `CONSTANTS Value = {v1, v2} Acceptor = {${id}} Quorum = {{${id}}} Ballot = {${ballots.join(', ')}} None = None
INIT Start
NEXT Delivery
CHECK_DEADLOCK FALSE`,
});

/** The messages that leaders may send. */
export const requestsOf = ({ ballots }: Setting): readonly Message[] =>
  ballots.flatMap((bal) => [{ type: '1a', bal }, ...['v1', 'v2'].map((val) => ({ type: '2a', bal, val }))]);

/** Whether two messages have different values for one ballot, which no run of Paxos has. */
export const conflict = (a: Message, b: Message): boolean =>
  a.bal === b.bal && a.val !== undefined && b.val !== undefined && a.val !== b.val;

export type AcceptorState = {
  readonly maxBal: number;
  readonly maxVBal: number;
  readonly maxVal: string | null;
};

type StepParameters = { readonly b: number; readonly v: string | undefined };

export interface Effect {
  readonly type: unknown;
  readonly message: Message;
  readonly record: unknown;
}

const isEffect = (effect: Effect | undefined): boolean =>
  effect?.type === 'persist' || (effect?.type === 'send' && 'type' in Object(effect.message));

export const isEffectList = (value: unknown): value is readonly Effect[] =>
  Array.isArray(value) && Array.from(value as readonly Effect[]).every(isEffect);

/** @throws Rejection unless `step` returns a state and well-formed effects */
export function callStep(
  program: Program,
  state: unknown,
  message: Message,
): { readonly state: unknown; readonly effects: readonly Effect[] } {
  const result = program.call('step', frozen(state), frozen(message));
  const { state: next, effects } = Object(result) as { state?: unknown; effects?: unknown };
  if (typeof next !== 'object' || next === null || !isEffectList(effects))
    throw new Rejection(
      `step must return { state, effects }, with effects as in the type Step, but it returned ${show(result)}.`,
    );
  return { state: next, effects };
}

/** One acceptor, and a network that keeps every message. */
class Host {
  /** The last delivery, for the report. */
  describeDelivery = (): string => '';
  readonly #program: Program;
  readonly #id: string;
  readonly #network: Map<string, Message>;
  #state: AcceptorState;

  constructor(program: Program, setting: Setting) {
    const initial = { id: setting.id, maxBal: -1, maxVBal: -1, maxVal: null };
    this.#program = program;
    this.#id = setting.id;
    this.#state = initial;
    this.#network = new Map(requestsOf(setting).map((message) => [canonical(message), message]));
  }

  /** Returns whether the step changed anything. */
  step({ b, v }: StepParameters): boolean {
    const message = v === undefined ? { type: '1a', bal: b } : { type: '2a', bal: b, val: v };
    const sent = [...this.#network.values()];
    if (sent.some((other) => other.type === '2b' && conflict(other, message))) return false;
    const before = this.#state;
    const { state, effects } = callStep(this.#program, before, message);
    for (const effect of effects)
      if (effect.type === 'send') this.#network.set(canonical(effect.message), effect.message);
    this.#state = state as AcceptorState;
    this.describeDelivery = () =>
      [
        `${this.#id} in state ${show(before)}`,
        `received ${show(message)}`,
        `returned state ${show(state)}`,
        `and effects ${show(effects)}`,
      ].join('\n  ');
    return this.#network.size > sent.length || variables.some((name) => before[name] !== this.#state[name]);
  }

  observe(): object {
    return {
      ...Object.fromEntries(
        variables.map((name) => [name, new Map([[this.#id, this.#state[name] ?? 'None']])]),
      ),
      msgs: new Set(Array.from(this.#network.values(), toTraceValue)),
    };
  }
}

export const variables = ['maxBal', 'maxVBal', 'maxVal'] as const;

const headlines = {
  refused: 'Your acceptor ignored a message that Paxos lets it answer.',
  'not-allowed': 'Your acceptor acted on a message that Paxos requires it to ignore.',
  observation: "Your acceptor's state or reply is not the one that Paxos specifies.",
  changed: 'Your acceptor changed its state on a message that Paxos requires it to ignore.',
  violation: 'Your acceptor took a step that violates an invariant.',
  threw: 'Your acceptor returned a value that Paxos cannot have.',
};

export const drivenAcceptor: ProgramGrader = async (program) => {
  let steps = 0;
  for (const setting of acceptors) steps += await drive(program, setting);
  return `Your acceptor took ${counted(steps, 'step')} as Paxos specifies, and ignored the messages that it must.`;
};

/** Returns the number of steps taken. */
async function drive(program: Program, setting: Setting): Promise<number> {
  const source = sourceOf(setting);
  const { modules, root, config } = await load(source);
  const model = modulesModel(modules, root, config);
  let host = new Host(program, setting);
  let rejection: unknown;
  const adapter = {
    reset: () => void (host = new Host(program, setting)),
    observe: () => host.observe(),
    step(_action: string, parameters: StepParameters): boolean {
      try {
        return host.step(parameters);
      } catch (error) {
        rejection ??= error;
        throw error;
      }
    },
  };
  const { behaviours } = generateBehaviours(model.graph(), { cover: 'steps' });
  const report = await driveBehaviours(model, adapter as unknown as NativeAdapter, behaviours);
  const { failure, verdict, steps } = report;
  if (verdict === 'conforms') return steps;
  if (rejection instanceof Rejection) throw rejection;
  const { kind = 'threw', labels = [] } = failure ?? {};
  // Shrinking may have ended on another run, so repeat the reported one.
  adapter.reset();
  for (const label of labels) host.step(parametersOf(label));
  throw new Rejection(
    [
      headlines[kind],
      `Run: ${labels.join(', ') || 'no steps'}`,
      `In the last step, ${host.describeDelivery()}`,
      ...(kind === 'observation' ? differencesOf(failure?.report) : []),
    ].join('\n'),
    { counterexample: { source, path: ['', ...labels] } },
  );
}

function parametersOf(label: string): StepParameters {
  return { b: Number(/\b\d\b/.exec(label)?.[0]), v: /\bv\d/.exec(label)?.[0] };
}

function differencesOf(report: TraceReport | undefined): readonly string[] {
  const { differences = [] } = report?.divergence?.prefixes[0]?.next[0]?.nearest ?? {};
  return differences.map(({ path, specification = 'undefined' }) =>
    // The leaders' messages are always there, and would bury the replies.
    path === 'msgs'
      ? ['In Paxos, its replies so far are:', ...(specification.match(/\[acc .*?\]/g) ?? ['none'])].join(
          '\n  ',
        )
      : `In Paxos, ${path} is then ${specification}.`,
  );
}
