/** The exit code of a worker that gave up waiting for its server. Java itself uses 1 and 3. */
export const noServerExitCode = 4;

/**
 * The Java program that starts a server or a worker of distributed TLC. It exists because Java RMI listens on every
 * interface unless code in the process installs a socket factory. Java compiles it at each start.
 */
export const launcherSource: string = String.raw`
import java.io.*;
import java.lang.reflect.*;
import java.lang.reflect.Proxy;
import java.net.*;
import java.rmi.Remote;
import java.rmi.server.*;
import java.util.Arrays;
import java.util.concurrent.ConcurrentHashMap;
import tlc2.TLCGlobals;
import tlc2.tool.TLCState;
import tlc2.tool.distributed.*;
import tlc2.tool.distributed.fp.NonDistributedFPSetManager;

public class Launcher {
  static volatile boolean hasWorkerStarted;

  public static void main(String[] args) {
    // An unauthenticated listener must not outlive the command that started it.
    ProcessHandle.current().parent().ifPresent(parent -> parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1)));
    try {
      boolean isServer = args[0].equals("server");
      InetAddress address = InetAddress.getByName(System.getProperty("java.rmi.server.hostname"));
      RMISocketFactory.setSocketFactory(new RMISocketFactory() {
        public ServerSocket createServerSocket(int port) throws IOException {
          return new ServerSocket(port, 0, address);
        }

        public Socket createSocket(String host, int port) throws IOException {
          if (isServer) return new WorkerSocket(host, port);
          return hasWorkerStarted || port != TLCServer.Port ? new Socket(host, port) : awaitServer(host, port);
        }
      });
      if (isServer) serve(args[1], Arrays.copyOfRange(args, 2, args.length));
      else work(args[1]);
    } catch (Throwable error) {
      System.out.println("Error: " + error);
      System.exit(255);
    }
  }

  static void work(String server) throws Exception {
    TLCWorker.main(new String[] {server});
    hasWorkerStarted = true;
    // TLC would exit with 0 even though it could not start.
    if (Array.getLength(field(TLCWorker.class, "runnables").get(null)) == 0) System.exit(255);
  }

  /** Retries as TLC does, but only for synod.waitSeconds, which may be Infinity. */
  static Socket awaitServer(String host, int port) throws IOException {
    long start = System.nanoTime();
    while (true) {
      Socket socket = new Socket();
      try {
        socket.connect(new InetSocketAddress(host, port), 10_000);
        return socket;
      } catch (ConnectException | SocketTimeoutException error) {
        socket.close();
        double seconds = (System.nanoTime() - start) / 1e9;
        if (seconds > Double.parseDouble(System.getProperty("synod.waitSeconds"))) System.exit(${noServerExitCode});
        java.util.concurrent.locks.LockSupport.parkNanos(500_000_000);
      }
    }
  }

  /** TLCServer.main, except that Print writes to a file, and the counterexample is complete. */
  static void serve(String userFile, String[] args) throws Exception {
    tlc2.module.TLC.OUTPUT = new BufferedWriter(new FileWriter(userFile));
    Runtime.getRuntime().addShutdownHook(new Thread(new PrintWriter(tlc2.module.TLC.OUTPUT)::flush));
    TLCGlobals.setNumWorkers(0);
    new Server(TLCApp.create(args)).run();
    System.exit(0);
  }

  static class Server extends TLCServer {
    Server(TLCApp app) throws Exception {
      super(app);
      field(TLCServer.class, "threadsToWorkers").set(this, new Workers());
      // Workers call the set of fingerprints, which TLC's development builds no longer export.
      Remote fingerprints = (Remote) field(NonDistributedFPSetManager.class, "fpSet").get(getFPSetManager());
      if (!(fingerprints instanceof UnicastRemoteObject)) UnicastRemoteObject.exportObject(fingerprints, 0);
    }

    void run() throws Exception {
      modelCheck();
    }

    /** The last method that TLC calls before it closes its files and exits. */
    public long getStatesGenerated() {
      try {
        TLCState failed = (TLCState) field(TLCServer.class, "errState").get(this);
        if (failed != null) {
          // Workers do not count levels, so TLC took this state for an initial one, and printed no path to it.
          field(TLCState.class, "level").setInt(failed, 2);
          trace.printTrace(failed, null);
        }
      } catch (Exception error) {
        System.out.println("Error: " + error);
      }
      return super.getStatesGenerated();
    }
  }

  /**
   * TLC tells these workers to exit before it prints its result, which a broken connection would prevent. The search
   * has its own references to them, so it still notices every failure.
   */
  static class Workers extends ConcurrentHashMap<TLCServerThread, TLCWorkerRMI> {
    public TLCWorkerRMI put(TLCServerThread thread, TLCWorkerRMI worker) {
      InvocationHandler handler = (proxy, method, args) -> {
        try {
          return method.invoke(worker, args);
        } catch (InvocationTargetException error) {
          if (method.getName().equals("exit")) return null;
          throw error.getCause();
        }
      };
      Class<?>[] types = {TLCWorkerRMI.class};
      return super.put(thread, (TLCWorkerRMI) Proxy.newProxyInstance(types[0].getClassLoader(), types, handler));
    }
  }

  static Field field(Class<?> owner, String name) throws NoSuchFieldException {
    Field field = owner.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  /**
   * After an end of file, TLC sends the states again to the same worker, which then omits the successors that it has
   * cached. After any other exception it drops the worker, which is safe.
   */
  static class WorkerSocket extends Socket {
    WorkerSocket(String host, int port) throws IOException {
      super(host, port);
    }

    public InputStream getInputStream() throws IOException {
      return new FilterInputStream(super.getInputStream()) {
        public int read() throws IOException {
          return requireOpen(super.read());
        }

        public int read(byte[] bytes, int offset, int length) throws IOException {
          return requireOpen(super.read(bytes, offset, length));
        }
      };
    }

    static int requireOpen(int result) throws SocketException {
      if (result < 0) throw new SocketException("the worker closed the connection");
      return result;
    }
  }
}
`;
