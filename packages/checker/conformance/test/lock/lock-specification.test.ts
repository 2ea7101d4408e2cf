import '@synod/conformance/vitest';
import { expect, it } from 'vitest';
import { Lock } from './lock-specification.js';

it('the TypeScript code is equivalent to Lock.tla', () => expect(Lock).toTranscribe('Lock.tla'), 30_000);
