// In a frame, the page sends its height to the page around it whenever that changes. The height is
// no secret, so any origin may receive it.
if (parent !== window) {
  const root = document.documentElement;
  const send = () => {
    // Until there is a picture, the frame keeps the height that it was given. The picture may then come
    // without a change of the height.
    if (document.querySelector("#loading, #static-page, .stage-blank")) {
      setTimeout(send, 100);
    } else {
      parent.postMessage({ faultlineHeight: Math.ceil(root.getBoundingClientRect().height) }, "*");
    }
  };
  new ResizeObserver(send).observe(root);
}
