import { assertConforms } from '@synod/conformance';
import { it } from 'vitest';
import { adapter } from './lock-adapter.js';

const module = new URL('Lock.tla', import.meta.url);

const options = { events: ['Ask', 'Grant', 'Release', 'GiveUp'] };

it('the lock conforms to Lock.tla', () => assertConforms(module, adapter(), options), 30_000);
