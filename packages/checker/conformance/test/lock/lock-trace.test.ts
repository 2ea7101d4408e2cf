import { openSpecification } from '@synod/conformance/vitest';
import { expect, it } from 'vitest';

const model = await openSpecification({ spec: new URL('Lock.tla', import.meta.url) });

const quiet = [
  { action: 'Ask', params: { c: 'alice' } },
  { action: 'Grant', params: { c: 'alice' }, state: { owner: { '#set': ['alice'] } } },
];
const busy = [
  ...quiet,
  { action: 'Ask', params: { c: 'bob' } },
  { action: 'GiveUp', params: { c: 'bob' } },
  { action: 'Release', params: { c: 'alice' } },
];

it('the trace conforms to the specification', () => expect(busy).toConformTo(model));

it('the traces cover every action', () => expect([quiet, busy]).toCover(model, { actions: 100 }));
