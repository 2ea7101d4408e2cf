import { join } from 'node:path';
import { type Run, root, synod } from '../../../trace/test/synod.js';

export const selfcheckDir = 'tools/selfcheck/commands';

/** Runs `npm run selfcheck` in this process. */
export const selfcheck = (args: readonly string[]): Promise<Run> =>
  synod(args, { main: join(root, selfcheckDir, 'dist/main.js') });
