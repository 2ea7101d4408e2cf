import { checkTranscription } from '@synod/conformance';
import type { Specification } from '@synod/spec';

/** A light switch: the module Switch with `Init == on = FALSE` and `Flip == on' = ~on`. */
export const Switch: Specification<unknown, { readonly on: boolean }> = {
  name: 'Switch',
  constantNames: [],
  variables: ['on'],
  constants: () => ({}),
  *Init() {
    yield { on: false };
  },
  *Next(_, s) {
    yield { action: 'Flip', parameters: [], state: { on: !s.on } };
  },
  actions: { Flip: { formals: {}, next: (_, s) => [{ on: !s.on }] } },
  operators: { Dark: { formals: {}, value: (_, s) => !s.on } },
  invariants: [],
  refinements: [],
};

/** Compares `Switch` with its TLA+ module. On a mismatch, `text` has the first difference and a shortest path to it. */
export async function conforms(module: string): Promise<boolean> {
  const { verdict, text } = await checkTranscription(Switch, module);
  if (verdict !== 'conforms') console.error(text);
  return verdict === 'conforms';
}
