import { vi } from 'vitest';

// Tables, chunks and rounds are tiny then, and facts outgrow 16 bits early. The compiler reads this when it is loaded.
vi.stubEnv('SYNOD_TEST_STRESS', '1');
const compiler = await import('@synod/compiler');
const { compareThreads } = await import('./threads-differential.js');

compareThreads(compiler, 2000);
