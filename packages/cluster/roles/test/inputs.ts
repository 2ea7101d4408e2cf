import type { Effect, Input, Message, NodeId, Role, Timer } from '../src/index.js';

/** Creates the input for an incoming message. */
export function from(node: NodeId, message: Message, chance = 0): Input {
  return { type: 'message', from: node, message, chance };
}

export function timeout(of: Timer['of'], id: number, chance = 0): Input {
  return { type: 'timeout', timer: { of, id }, chance };
}

export function propose(value: string): Input {
  return { type: 'propose', value, chance: 0 };
}

/** Runs inputs from the initial state. Returns the final state and the effects of the last input. */
export function runInputs<S>(
  role: Role<S>,
  ...inputs: readonly Input[]
): { readonly state: S; readonly effects: readonly Effect[] } {
  let effects: readonly Effect[] = [];
  let state = role.initial;
  for (const input of inputs) ({ state, effects } = role.step(state, input));
  return { state, effects };
}

/** Formats each effect as a short string, such as `to a1: …` for a message. */
export function formatEffects(effects: readonly Effect[]): readonly string[] {
  return effects.map((effect) => {
    if (effect.type === 'send') return `to ${effect.to}: ${formatFields(effect.message)}`;
    if (effect.type === 'persist') return `persist ${formatFields(effect.record)}`;
    if (effect.type === 'action') return `${effect.action}(${Object.values(effect.params).join(', ')})`;
    if (effect.type === 'timer') return `timer ${effect.timer.of} ${effect.timer.id} in ${effect.delay}`;
    return formatFields(effect);
  });
}

function formatFields(value: { readonly type: string }): string {
  return Object.values(value).map(String).join(' ');
}
