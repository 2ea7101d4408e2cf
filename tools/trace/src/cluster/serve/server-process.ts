import { formatError, InputError } from '@synod/tla';
import type { ServerOptions } from './command.js';
import { runServer } from './server.js';

// One member of `synod serve --dev`. Its only argument is the options as JSON.
try {
  process.exitCode = await runServer(JSON.parse(process.argv[2] ?? '') as ServerOptions);
} catch (error) {
  console.error(error instanceof InputError ? `synod: ${formatError(error)}` : error);
  process.exitCode = 2;
}
