import type { TlsFiles } from '@synod/runtime';
import type { StoreClient } from '@synod/services';
import { InputError } from '@synod/tla';
import { isServiceError, isUserError, readConfigFile, withUserErrors } from '../user-errors.js';

/** The options shared by all commands that connect to a store. */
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

/** The addresses that `synod serve --dev` uses. */
const defaultAddresses = ['127.0.0.1:7501', '127.0.0.1:7502', '127.0.0.1:7503'];

/** The members' addresses and how to connect to them: the arguments of `connectStore`. */
interface Target {
  readonly addresses: readonly string[];
  readonly cluster?: string;
  readonly tls?: TlsFiles;
}

/**
 * Resolves the members' addresses and runs a callback with them.
 *
 * @param action called with the addresses and the client options
 * @throws InputError if the operation fails
 */
export function withMembers<T>(
  options: StoreOptions,
  action: (
    addresses: readonly string[],
    client: Omit<Target, 'addresses'> & { readonly timeout: number },
  ) => Promise<T>,
): Promise<T> {
  return withUserErrors(async () => {
    const { addresses, ...target } = await resolveTarget(options);
    try {
      return await action(addresses, { ...target, timeout: options.timeout * 1000 });
    } catch (error) {
      if (addresses !== defaultAddresses || !isUserError(error) || error.code !== 'cannot-connect')
        throw error;
      const message =
        'no store answers at the default addresses. Name yours with --config or --endpoints, or start one with "synod serve --dev".';
      throw new InputError(error.code, message, undefined, { cause: error });
    }
  });
}

/**
 * Connects to a store, runs a callback, and closes the connection.
 *
 * @throws InputError if the operation fails
 */
export function withStore<T>(options: StoreOptions, action: (store: StoreClient) => Promise<T>): Promise<T> {
  return withMembers(options, async (addresses, client) => {
    const { connectStore } = await import('@synod/services');
    const store = await connectStore(addresses, { ...client, wait: (options.waitForStore ?? 0) * 1000 });
    try {
      return await action(store);
    } catch (error) {
      if (!isServiceError(error)) throw error;
      throw new InputError(error.code, error.message, undefined, { cause: error });
    } finally {
      await store.close();
    }
  });
}

/** Flags take precedence over the configuration file, which takes precedence over SYNOD_ENDPOINTS. */
async function resolveTarget({ endpoints, config, ...files }: StoreOptions): Promise<Target> {
  const tls = tlsFilesFrom(files);
  const list = endpoints ?? (config === undefined ? process.env['SYNOD_ENDPOINTS'] : undefined);
  const overrides = {
    ...(list && { addresses: list.split(',').map((address) => address.trim()) }),
    ...(tls && { tls }),
  };
  if (config === undefined) return { addresses: defaultAddresses, ...overrides };
  const { clientConfiguration, readServerConfiguration } = await import('@synod/services/internal');
  const { addresses, options } = clientConfiguration(await readConfigFile(readServerConfiguration, config));
  return { addresses, ...options, ...overrides };
}

function tlsFilesFrom({
  tlsCa: ca,
  tlsCert: cert,
  tlsKey: key,
}: Pick<StoreOptions, 'tlsCa' | 'tlsCert' | 'tlsKey'>): TlsFiles | undefined {
  if (ca !== undefined && cert !== undefined && key !== undefined) return { ca, cert, key };
  if (ca === undefined && cert === undefined && key === undefined) return undefined;
  throw new InputError('options', '--tls-ca, --tls-cert and --tls-key must be used together.');
}
