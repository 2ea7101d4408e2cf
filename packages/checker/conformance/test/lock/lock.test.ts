import { assertConforms } from '@synod/conformance';
import { it } from 'vitest';
import { adapter } from './lock-adapter.js';

const module = new URL('Lock.tla', import.meta.url);

it('the lock conforms to Lock.tla', () => assertConforms(module, adapter(), { strict: true }), 30_000);
