import { type Config, InputError, parseConfig } from '@synod/tla';

/** Compiles a model with a cfg file. If compilation fails and no cfg file was opened, the error asks for one. */
export function withConfig<T>(root: string, cfg: string, compile: (config: Config) => T): T {
  try {
    return compile(parseConfig(cfg, `${root}.cfg`));
  } catch (cause) {
    if (cfg !== '' || !(cause instanceof InputError)) throw cause;
    const message = `No cfg file was opened. Select ${root}.tla and its cfg file together. (${cause.message})`;
    throw new InputError(cause.code, message, cause.place, { cause });
  }
}
