//! The chapter *The whole system*.

mod architecture;

#[doc(hidden)]
pub use architecture::whiteboard::{left_out as left_off_the_whiteboard, text as whiteboard_text};

lab_kit::chapter! {
    title: "The whole system",
    afterwards: "how to estimate a system, put its components together, and find where it breaks first",
    labs: [
        architecture::Architecture => "interview estimation back-of-the-envelope capacity bottleneck \
            utilisation single point of failure standby monolith microservices autoscaling autoscaler working \
            set hot key url shortener news feed fan-out ticket sale throughput latency availability error rate slo \
            outage component instance",
    ],
}
