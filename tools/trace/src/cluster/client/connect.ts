import type { TlsFiles } from '@synod/runtime';
import type { StoreClient } from '@synod/services';
import { InputError } from '@synod/tla';
import { configured, isServiceError, isUserError, withUserErrors } from '../user-errors.js';

/** The options of every command that talks to a store. */
export interface StoreOptions {
  readonly endpoints?: string;
  readonly config?: string;
  readonly tlsCa?: string;
  readonly tlsCert?: string;
  readonly tlsKey?: string;
  readonly timeout: number;
  readonly waitForStore?: number;
  readonly json?: boolean;
}

/** The addresses of `synod serve --dev`. */
const standard = ['127.0.0.1:7501', '127.0.0.1:7502', '127.0.0.1:7503'];

/** Where the members are, and how they are reached: the arguments of `connectStore`. */
interface Place {
  readonly addresses: readonly string[];
  readonly cluster?: string;
  readonly tls?: TlsFiles;
}

/**
 * Does something with the members of a store.
 *
 * @param work is given their addresses, and the options of a client
 * @throws InputError if it could not be done: one line says why
 */
export function withMembers<T>(
  options: StoreOptions,
  work: (
    addresses: readonly string[],
    client: Omit<Place, 'addresses'> & { readonly timeout: number },
  ) => Promise<T>,
): Promise<T> {
  return withUserErrors(async () => {
    const { addresses, ...found } = await whereIs(options);
    try {
      return await work(addresses, { ...found, timeout: options.timeout * 1000 });
    } catch (error) {
      if (addresses !== standard || !isUserError(error) || error.code !== 'cannot-connect') throw error;
      const message =
        'no store runs on this machine: start one with "synod serve --dev", or say with --endpoints where it is.';
      throw new InputError(error.code, message, undefined, { cause: error });
    }
  });
}

/**
 * Connects to a store, does something with it, and closes the connection.
 *
 * @throws InputError if it could not be done: one line says why
 */
export function withStore<T>(options: StoreOptions, work: (store: StoreClient) => Promise<T>): Promise<T> {
  return withMembers(options, async (addresses, client) => {
    const { connectStore } = await import('@synod/services');
    const store = await connectStore(addresses, { ...client, wait: (options.waitForStore ?? 0) * 1000 });
    try {
      return await work(store);
    } catch (error) {
      if (!isServiceError(error)) throw error;
      throw new InputError(error.code, error.message, undefined, { cause: error });
    } finally {
      await store.close();
    }
  });
}

/** An option counts more than a file, and a file more than a variable. */
async function whereIs({ endpoints, config, ...files }: StoreOptions): Promise<Place> {
  const tls = certificatesIn(files);
  const given = endpoints ?? (config === undefined ? process.env['SYNOD_ENDPOINTS'] : undefined);
  const own = {
    ...(given && { addresses: given.split(',').map((each) => each.trim()) }),
    ...(tls && { tls }),
  };
  if (config === undefined) return { addresses: standard, ...own };
  const { clientConfiguration, readServerConfiguration } = await import('@synod/services');
  const { addresses, options } = clientConfiguration(await configured(readServerConfiguration, config));
  return { addresses, ...options, ...own };
}

function certificatesIn({
  tlsCa: ca,
  tlsCert: cert,
  tlsKey: key,
}: Pick<StoreOptions, 'tlsCa' | 'tlsCert' | 'tlsKey'>): TlsFiles | undefined {
  if (ca !== undefined && cert !== undefined && key !== undefined) return { ca, cert, key };
  if (ca === undefined && cert === undefined && key === undefined) return undefined;
  throw new InputError('options', 'certificates need all three of --tls-ca, --tls-cert and --tls-key.');
}
