import { formatError, InputError } from '@synod/tla';
import type { NodeCommandOptions } from '../node/command.js';
import { runNode } from '../node/handler.js';

// Runs `synod node` without the rest of the CLI, which takes longer to load than a node takes to start. The only
// argument is the options as JSON.
try {
  process.exitCode = await runNode(JSON.parse(process.argv[2] ?? '') as NodeCommandOptions);
} catch (error) {
  console.error(error instanceof InputError ? `synod: ${formatError(error)}` : error);
  process.exitCode = 2;
}
