import { openSpecification } from '@synod/conformance/vitest';
import { expect, it } from 'vitest';

const model = await openSpecification({ spec: new URL('Lock.tla', import.meta.url) });

const uncontended = [
  { action: 'Ask', params: { c: 'alice' } },
  { action: 'Grant', params: { c: 'alice' }, state: { owner: { '#set': ['alice'] } } },
];
const contended = [
  ...uncontended,
  { action: 'Ask', params: { c: 'bob' } },
  { action: 'GiveUp', params: { c: 'bob' } },
  { action: 'Release', params: { c: 'alice' } },
];

it('the trace conforms to the specification', () => expect(contended).toConformTo(model));

it('the traces cover every action', () => expect([uncontended, contended]).toCover(model, { actions: 100 }));
