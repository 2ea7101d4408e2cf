import { proveModule } from './module.js';
import type { ProveOptions } from './options.js';
import type { ProofResult } from './result.js';

/**
 * Proves the safety theorems of a TLA+ module for all values of its constants that satisfy its ASSUMEs, as `synod prove`
 * does. It needs the optional dependency `z3-solver`, which runs in a child process.
 *
 * A counterexample, an open obligation and a timeout are results, not exceptions. **Test for `verdict === 'proved'`.**
 *
 * @example
 * ```ts
 * import { prove } from 'synod/prover';
 *
 * const result = await prove('specs/LockServer.tla', { invariants: ['Mutex'] });
 * if (result.verdict !== 'proved') throw new Error(result.message);
 * ```
 *
 * @param spec - the module, as a path or a `file:` URL that ends in `.tla`
 * @throws `InputError` (from `synod/tla`) if a file or an option is invalid, or with the code `no-solver` if Z3 is missing or too old
 */
export async function prove(spec: string | URL, options: ProveOptions = {}): Promise<ProofResult> {
  return (await proveModule(spec, options)).result;
}
