import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './run.js';

/** The prerequisites of `.ci/run` without which a file skips tests. */
export const moduleTags = (file: string): readonly string[] =>
  readFileSync(join(root, file), 'utf8').match(/(?<=^\/\/ @module-tag )\w+/gm) ?? [];
