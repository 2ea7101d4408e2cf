// With NODE_EXTRA_CA_CERTS, Node 20 takes three times as long to start, and the tests start thousands of processes.
// Only the tests that install packages need the certificates. `restore-process.ts` restores the variable after each file.
import { relative, resolve, sep } from 'node:path';
import { expect } from 'vitest';
import { areaOf } from './areas.js';

const root = resolve(import.meta.dirname, '../../../..');
const area = areaOf(relative(root, expect.getState().testPath ?? root).replaceAll(sep, '/'));
if (area !== 'packaging' && area !== 'docs') delete process.env['NODE_EXTRA_CA_CERTS'];
