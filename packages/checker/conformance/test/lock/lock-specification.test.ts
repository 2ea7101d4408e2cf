import '@synod/conformance/vitest';
import { expect, it } from 'vitest';
import { Lock } from './lock-specification.js';

it('the TypeScript says what Lock.tla says', () => expect(Lock).toTranscribe('Lock.tla'), 30_000);
