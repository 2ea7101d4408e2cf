import type { Scenario } from '@synod/schedules';

function load(name: string): Promise<unknown> {
  return import(new URL(`../../../../../examples/async-paxos/${name}.mjs`, import.meta.url).href);
}

const { bugs, withBug } = (await load('bugs')) as {
  bugs: object;
  withBug: (name: string) => Promise<unknown>;
};
const { acceptors, scenario } = (await load('scenario')) as {
  acceptors: string[];
  scenario: (code: unknown) => Scenario;
};

export const bugNames: readonly string[] = Object.keys(bugs);
export const constants: { readonly Acceptor: readonly string[] } = { Acceptor: acceptors };

export async function scenarioWith(bug: string): Promise<Scenario> {
  return scenario(await (bug === 'none' ? load('paxos') : withBug(bug)));
}
