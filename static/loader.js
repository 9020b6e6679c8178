// Trunk wants its initializer as a module. static/loading.js has the hooks.
export default () => faultlineLoading;
