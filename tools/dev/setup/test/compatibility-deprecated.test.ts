// `npm run lint` checks the types in this file.
// oxlint-disable typescript/no-deprecated -- these are the names under test
import type { CompiledModel, Engine, ModelPrograms } from '@synod/compiler';
import { pickByReads } from '@synod/conformance';
import { formals, type LogEvent } from '@synod/multipaxos';
import { type Result, witnesses } from '@synod/mutants';
import type { TcpTransport } from '@synod/runtime';
import { answer, operator, type PredicateMemoizer, type TransitionSystem } from '@synod/spec';
import { expect, expectTypeOf, it } from 'vitest';

it('LogEvent has the action Install', () => {
  const event = (action: 'Snapshot' | 'Install'): LogEvent => ({ action, params: { a: 'a1', s: 1 } });
  expect(formals[event('Install').action]).toEqual(['a', 's']);
});

it('deprecated members of the compiler keep their types', () => {
  expectTypeOf<Engine['variableBits']>().toEqualTypeOf<readonly Int32Array[] | undefined>();
  expectTypeOf<NonNullable<Engine['table']>['width']>().toEqualTypeOf<number>();
  expectTypeOf<CompiledModel['refusal']>().toEqualTypeOf<string | undefined>();
  expectTypeOf<ModelPrograms['packed']>().toEqualTypeOf<ModelPrograms['values'] | undefined>();
});

it('a TCP transport always counts TLS refusals', () => {
  type RefusalCounts = TcpTransport['statistics']['refused'];
  expectTypeOf<RefusalCounts['tls' | 'certificate']>().toEqualTypeOf<number>();
});

it('a mutant witness keeps its call, state and test fields', () => {
  const witness: Result['witness'] = witnesses.find(({ mutants }) =>
    mutants.includes('Voting!VoteFor:c!==a→dropped'),
  );
  expect(witness).toMatchObject({ module: 'Voting', call: 'VoteFor', constants: {}, file: '' });
  expectTypeOf(witness?.state).toEqualTypeOf<{ readonly [variable: string]: string } | undefined>();
  expectTypeOf(witness?.test?.title).toEqualTypeOf<string | undefined>();
});

it('operator evaluates its predicate, unless the state supplies the result', () => {
  const isAbove = operator((k: number, s: { x: number }, margin: number) => s.x > k + margin);
  const memoizer: PredicateMemoizer = { [answer]: () => true };
  expect([isAbove(1, { x: 3 }, 1), isAbove(1, { x: 3 }, 2)]).toEqual([true, false]);
  expect(isAbove(1, { x: 3, ...memoizer }, 2)).toBe(true);
});

it('pickByReads filters states in order', () => {
  const system = {} as TransitionSystem<number>;
  expect(pickByReads(system, new Set([3, 2, 1]), (state) => state !== 2)).toEqual([3, 1]);
});
