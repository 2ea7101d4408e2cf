import java.io.IOException;
import java.net.*;
import java.rmi.Naming;
import java.rmi.RemoteException;
import java.rmi.server.RMISocketFactory;
import tlc2.tool.*;
import tlc2.tool.distributed.*;

/** A real worker of TLC, whose process dies when the server calls a method. Arguments: IP:PORT and the method. */
public class DyingWorker {
  static TLCWorker worker;

  public static void main(String[] args) throws Exception {
    System.setProperty("java.rmi.server.hostname", "127.0.0.1");
    RMISocketFactory.setSocketFactory(new RMISocketFactory() {
      public ServerSocket createServerSocket(int port) throws IOException {
        return new ServerSocket(port, 0, InetAddress.getByName("127.0.0.1"));
      }

      public Socket createSocket(String host, int port) throws IOException {
        return new Socket(host, port);
      }
    });
    TLCServerRMI server = (TLCServerRMI) Naming.lookup("//" + args[0] + "/" + TLCServer.SERVER_WORKER_NAME);
    tlc2.util.FP64.Init(server.getIrredPolyForFP());
    util.UniqueString.setSource((InternRMI) server);
    RMIFilenameToStreamResolver files = new RMIFilenameToStreamResolver();
    files.setTLCServer(server);
    TLCApp app = new TLCApp(server.getSpecFileName(), server.getConfigFileName(), true, files);
    worker = new TLCWorker(0, app, server.getFPSetManager(), "127.0.0.1") {
      void enter(String method) {
        if (method.equals(args[1])) Runtime.getRuntime().halt(9);
      }

      public NextStateResult getNextStates(TLCState[] states) throws WorkerException, RemoteException {
        if (states.length > 1) enter("getNextStates");
        return super.getNextStates(states);
      }

      public double getCacheRateRatio() {
        enter("getCacheRateRatio");
        return 0;
      }

      public void exit() {
        enter("exit");
      }
    };
    server.registerWorker(worker);
  }
}
